package dev.lockstep.scaffold.internal;

import dev.lockstep.kit.internal.Texts;
import dev.lockstep.scaffold.internal.SpecSummary.Action;
import dev.lockstep.scaffold.internal.SpecSummary.Kind;
import dev.lockstep.scaffold.internal.SpecSummary.Parameter;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The languages in which {@code drive --new} can generate a driver, with their differences in
 * syntax.
 */
public enum DriverLanguage {
  /** An ES module for Node.js, which can import both ES modules and CommonJS files. */
  JS(".mjs", "node"),

  /** A script for Python 3. */
  PYTHON(".py", "python3") {
    @Override
    String parameter(String name, Kind kind) {
      return ", " + name;
    }
  },

  /** A single source file that {@code java} compiles and runs. */
  JAVA(".java", "java") {
    @Override
    String method(Action action) {
      // RMPrepare becomes rmPrepare, as in the code of the catalog.
      return identifier(
          CAPITALS
              .matcher(action.name())
              .replaceFirst(first -> first.group().toLowerCase(Locale.ROOT)));
    }

    @Override
    String parameter(String name, Kind kind) {
      return type(kind) + " " + name;
    }

    @Override
    String argument(int index, Kind kind) {
      return kind == Kind.ANY
          ? "args.get(" + index + ")"
          : "(" + type(kind) + ") args.get(" + index + ")";
    }

    private String type(Kind kind) {
      return switch (kind) {
        case TEXT -> "String";
        case NUMBER -> "int";
        case TRUTH -> "boolean";
        case LIST -> "List<?>";
        case MAP -> "Map<?, ?>";
        case ANY -> "Object";
      };
    }
  },

  /** A single file of the package {@code main}. */
  GO(".go", "go run") {
    @Override
    String method(Action action) {
      return Texts.capitalize(identifier(action.name()));
    }

    @Override
    String parameter(String name, Kind kind) {
      return name + " " + (kind == Kind.NUMBER ? "int" : type(kind));
    }

    @Override
    String argument(int index, Kind kind) {
      String argument = "args[" + index + "]";
      return switch (kind) {
        case ANY -> argument;
        // Go decodes JSON numbers as float64.
        case NUMBER -> "int(" + argument + ".(float64))";
        default -> argument + ".(" + type(kind) + ")";
      };
    }

    private String type(Kind kind) {
      return switch (kind) {
        case TEXT -> "string";
        case NUMBER -> "float64";
        case TRUTH -> "bool";
        case LIST -> "[]any";
        case MAP -> "map[string]any";
        case ANY -> "any";
      };
    }
  };

  private static final Pattern CAPITALS = Pattern.compile("^([A-Z]+(?=[A-Z][a-z])|[A-Z]+$|[A-Z])");

  /**
   * The reserved words of all languages, and the names that a generated driver already uses. It
   * does no harm that each language needs only some of them.
   */
  private static final Set<String> RESERVED_NAMES =
      Set.of(
          """
          abstract and any arguments as assert async await bool boolean break byte case catch chan char
          class const continue debugger def default defer del delete do double elif else enum eval
          except export extends fallthrough false False final finally float for from func function
          global go goto if implements import in instanceof int interface is lambda let long map native
          new None nonlocal not null or package pass private protected public raise range return select
          self short static strictfp string struct super switch synchronized this throw throws
          transient True true try type typeof var void volatile while with yield
          answer constants init Init json main named isOwn observe Observe read step take text unsupported
          visible toString equals hashCode getClass notify notifyAll wait clone finalize
          actions internal mayEndAs
          """
              .split("\\s+"));

  private final String extension;
  private final String interpreter;

  DriverLanguage(String extension, String interpreter) {
    this.extension = extension;
    this.interpreter = interpreter;
  }

  /** Returns the file extension, including the dot. */
  public String extension() {
    return extension;
  }

  /** Returns the command that runs a file, without the file's name. */
  public List<String> interpreter() {
    return List.of(interpreter.split(" "));
  }

  /** Returns the name of the method for an action. */
  String method(Action action) {
    return identifier(action.name());
  }

  /** Returns the declaration of a parameter. */
  String parameter(String name, Kind kind) {
    return name;
  }

  /**
   * Returns the expression for an argument. Untyped languages pass the whole list and need none.
   */
  String argument(int index, Kind kind) {
    return "";
  }

  /** Returns the parameters of an action, as the language declares them. */
  String parameters(Action action) {
    return action.parameters().stream()
        .map(parameter -> parameter(identifier(parameter.name()), parameter.kind()))
        .collect(Collectors.joining(this == PYTHON ? "" : ", "));
  }

  /** Returns the arguments of an action, taken from the list {@code args}. */
  String arguments(Action action) {
    List<Parameter> parameters = action.parameters();
    return IntStream.range(0, parameters.size())
        .mapToObj(index -> argument(index, parameters.get(index).kind()))
        .collect(Collectors.joining(", "));
  }

  /**
   * Converts a TLA+ name, which may begin with a digit or be a reserved word, to an identifier that
   * is valid in all these languages.
   */
  public static String identifier(String name) {
    String plain = name.replaceAll("\\W", "_");
    return Character.isDigit(plain.charAt(0))
        ? "_" + plain
        : RESERVED_NAMES.contains(plain) ? plain + "_" : plain;
  }
}
