package dev.lockstep.catalog.internal;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A protocol of the catalog, which corresponds to one directory in the specs jar.
 *
 * @param name the name of the directory, for example {@code two-phase-commit}
 * @param chapter the name of the parent directory, for example {@code commitment}
 * @param chapterNumber the chapter of the book to which the protocol belongs
 * @param title the name of the protocol in prose
 * @param spec the module of the protocol
 * @param specification the name of the behaviour formula in that module
 * @param base the name of the protocol that this one extends, if any. If this protocol extends
 *     several protocols, the base is the first of them. The modules of this protocol may extend
 *     those of the base
 * @param substitutions maps the name of a constant to the operator that replaces it whenever the
 *     spec is used without a model. The map includes the substitutions of the base
 * @param problem the module of the problem that the protocol solves, if there is one
 * @param diagram the description of how to draw a run, if this protocol or its base has one
 * @param models the models, in the order in which they are declared
 * @param unbroken maps each property that lacks a twin to the reason why it has none. A twin is a
 *     deliberately wrong variant of the spec. A property has a twin if that variant violates the
 *     property in a model in which the correct spec satisfies it
 * @param otherBases the names of the protocols that this one extends in addition to {@code base}
 * @param about a short description, which may be empty
 * @param aliases other common names of the protocol, the most usual first
 */
public record Protocol(
    String name,
    String chapter,
    int chapterNumber,
    String title,
    String spec,
    String specification,
    Optional<String> base,
    SortedMap<String, String> substitutions,
    Optional<String> problem,
    Optional<Diagram> diagram,
    List<Model> models,
    SortedMap<String, String> unbroken,
    List<String> otherBases,
    String about,
    List<String> aliases) {

  /** Copies the collections. */
  public Protocol {
    substitutions = Collections.unmodifiableSortedMap(new TreeMap<>(substitutions));
    models = List.copyOf(models);
    unbroken = Collections.unmodifiableSortedMap(new TreeMap<>(unbroken));
    otherBases = List.copyOf(otherBases);
    aliases = List.copyOf(aliases);
  }

  /**
   * Returns the names of the protocols that this one extends directly, in the order of the file.
   */
  public List<String> bases() {
    return Stream.concat(base.stream(), otherBases.stream()).toList();
  }

  /**
   * Returns the model with this name.
   *
   * @throws UnknownNameException if there is no such model. The message suggests the closest name
   */
  public Model model(String name) {
    return models.stream()
        .filter(model -> model.name().equals(name))
        .findFirst()
        .orElseThrow(
            () ->
                new UnknownNameException(
                    "model of " + this.name, name, models.stream().map(Model::name).toList()));
  }

  /**
   * Returns the small models in which the code and its mutants are compared with the spec, smallest
   * first. Free models are left out, because they are as large as time allows.
   */
  public List<Model> compared() {
    return models.stream()
        .filter(model -> model.conform() && model.time() == Model.Time.CI && !model.isFree())
        .sorted(Comparator.comparingLong(model -> model.distinct().orElse(Long.MAX_VALUE)))
        .toList();
  }

  /** Returns the name of the module with the protocol's proof. The module need not exist. */
  public String proofModule() {
    return spec + "Proof";
  }

  /** Returns the name of the module that proves the protocol's liveness, if there is one. */
  public String livenessProofModule() {
    return spec + "LivenessProof";
  }

  /** Returns this protocol with the substitutions and the diagram that it inherits from a base. */
  Protocol inheritFrom(Protocol extended) {
    SortedMap<String, String> all = new TreeMap<>(extended.substitutions);
    all.putAll(substitutions);
    return new Protocol(
        name,
        chapter,
        chapterNumber,
        title,
        spec,
        specification,
        base,
        all,
        problem,
        diagram.or(extended::diagram),
        models,
        unbroken,
        otherBases,
        about,
        aliases);
  }

  /** Returns the path of the protocol's {@code models.json}, for use in messages. */
  String file() {
    return chapter + "/" + name + "/models.json";
  }

  /** Returns the protocol's directory in the specs jar, without a trailing slash. */
  String path() {
    return Catalog.ROOT + "/" + chapter + "/" + name;
  }
}
