package dev.lockstep.cli.internal.jar;

import dev.lockstep.cli.internal.tlc.TlcMain;
import dev.lockstep.tlc.TemporaryDirectory;
import java.io.IOException;
import java.net.JarURLConnection;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.jar.JarEntry;

/**
 * Prepares the run from which a class data archive for checks is created. The archive holds the
 * classes that this run loads. On Java 25, that of {@code tla2tools.jar} also lists the methods
 * that this run has called often.
 */
public final class TrainingRun {

  private static final int SAFETY_VIOLATED = 12;
  private static final int LIVENESS_VIOLATED = 13;

  private static final List<String> PRELOADED_PACKAGES =
      List.of(
          "dev/lockstep/cli/internal/tlc/",
          "dev/lockstep/evaluator/",
          "dev/lockstep/tlc/engine/",
          "pcal/",
          "shaded/lockstep/engine/asm/",
          "tla2sany/semantic/",
          "tlc2/module/",
          "tlc2/value/");

  private static final String MODULE =
      """
      ---- MODULE Training ----
      EXTENDS Integers, Sequences, FiniteSets, TLC, Json, IOUtils, SequencesExt
      CONSTANT Node
      Lines == TLCEval(SelectSeq(ndJsonDeserialize("log.ndjson"), LAMBDA l : "to" \\in DOMAIN l))
      ASSUME FoldSeq(LAMBDA l, all : all \\cup {l.from}, {}, Lines) = {"a"}
      ASSUME TLCGet("config").mode = "bfs" /\\ IsFiniteSet(DOMAIN IOEnv)
      VARIABLES phase, log
      vars == <<phase, log>>
      Init == phase = [n \\in Node |-> "idle"] /\\ log = <<>>
      Send(n) == /\\ phase[n] = "idle" /\\ Len(log) < Cardinality(Node)
                 /\\ phase' = [phase EXCEPT ![n] = "sent"]
                 /\\ log' = Append(log, [from |-> n, lines |-> Lines \\o Lines \\o Lines])
                 /\\ TLCGet("queue") >= 0 /\\ PrintT(<<"sent", n>>)
      Reset == log # <<>> /\\ log' = Tail(log) /\\ phase' = [phase EXCEPT ![Head(log).from] = "idle"]
      Next == Reset \\/ \\E n \\in Node : Send(n)
      Spec == Init /\\ [][Next]_vars /\\ WF_vars(Next)
      TypeOK == /\\ phase \\in [Node -> {"idle", "sent"}]
                /\\ \\A i \\in 1 .. Len(log) : log[i] \\in [from : Node, lines : Seq(ToSet(Lines))]
                /\\ {n \\in Node : phase[n] = "sent"} \\subseteq {m.from : m \\in ToSet(log)}
      Drains == <>[](log = <<>>)
      ====
      """;

  private static final String CONFIG =
      "SPECIFICATION Spec CONSTANT Node = {a, b} INVARIANT TypeOK PROPERTY Drains\n";

  /** A spec with the usual operators of protocols, and without Java operators that read files. */
  private static final String PROTOCOL =
      """
      ---- MODULE Training ----
      EXTENDS Integers, Sequences, FiniteSets, TLC
      CONSTANTS Node, Max
      ASSUME Max \\in Nat /\\ IsFiniteSet(Node)
      VARIABLES phase, log, sent, round
      vars == <<phase, log, sent, round>>
      Quorum == {q \\in SUBSET Node : 2 * Cardinality(q) > Cardinality(Node)}
      Message == [from : Node, round : 0 .. Max]
      RECURSIVE Sum(_)
      Sum(s) == IF s = <<>> THEN 0 ELSE Head(s).round + Sum(Tail(s))
      Init == /\\ phase = [n \\in Node |-> "idle"]
              /\\ log = <<>> /\\ sent = {} /\\ round \\in 0 .. 1
      Send(n) == LET m == [from |-> n, round |-> round] IN
                 /\\ phase[n] = "idle"
                 /\\ phase' = [phase EXCEPT ![n] = "sent"]
                 /\\ log' = Append(log, m) /\\ sent' = sent \\cup {m}
                 /\\ Assert(round <= Max, "too late") /\\ UNCHANGED round
      Decide == /\\ \\E q \\in Quorum : \\A n \\in q : \\E m \\in sent : m.from = n
                /\\ round' = CASE round < Max -> round + 1 [] OTHER -> 0
                /\\ phase' = [n \\in DOMAIN phase |-> "idle"]
                /\\ log' = SubSeq(log \\o log, 1, 0) /\\ sent' = sent \\ sent
      Next == Decide \\/ \\E n \\in Node : Send(n)
      Spec == Init /\\ [][Next]_vars /\\ SF_vars(Decide) /\\ \\A n \\in Node : WF_vars(Send(n))
      TypeOK == /\\ phase \\in [Node -> {"idle", "sent"}]
                /\\ log \\in Seq(Message) /\\ sent \\subseteq Message /\\ Sum(log) \\in Nat
                /\\ {log[i].from : i \\in 1 .. Len(log)} = {n \\in Node : phase[n] # "idle"}
      Agreed == /\\ \\A m, n \\in sent : m.round = n.round
                /\\ UNION {{m.from} : m \\in sent} \\subseteq Node
      Bounded == round <= Max
      Early == round < Max
      Renamings == Permutations(Node)
      Clears == [][round' # round => sent' = {}]_vars
      Moves == /\\ Clears
               /\\ []<>(log = <<>>)
               /\\ \\A n \\in Node : phase[n] = "sent" ~> phase[n] = "idle"
      Rests == <>[](Len(log) = CHOOSE r \\in 0 .. Max : r < 1)
      ====
      """;

  private static final String PROTOCOL_CONFIG =
      "SPECIFICATION Spec CONSTANTS Node = {a, b} Max = 2 INVARIANT TypeOK Agreed CONSTRAINT"
          + " Bounded";

  private TrainingRun() {}

  /** Loads the classes for operators and values, of which one model would load only some. */
  public static void preload() throws IOException, ClassNotFoundException {
    ClassLoader loader = TrainingRun.class.getClassLoader();
    for (String folder : PRELOADED_PACKAGES) {
      URL address = loader.getResource(folder);
      if (address != null && address.openConnection() instanceof JarURLConnection jar) {
        for (JarEntry entry : Collections.list(jar.getJarFile().entries())) {
          String file = entry.getName();
          if (file.startsWith(folder) && file.endsWith(".class")) {
            loader.loadClass(file.substring(0, file.lastIndexOf('.')).replace('/', '.'));
          }
        }
      }
    }
  }

  /**
   * Writes a model of a small protocol, and returns the file of its module.
   *
   * @param property {@code Moves} or {@code Rests}, which are temporal properties, or the action
   *     property {@code Clears}. Only {@code Rests} is violated
   */
  public static Path writeModel(String property) throws IOException {
    Path folder = TemporaryDirectory.create("lockstep-training-").path();
    Files.writeString(folder.resolve("Training.cfg"), PROTOCOL_CONFIG + " PROPERTY " + property);
    return Files.writeString(folder.resolve("Training.tla"), PROTOCOL);
  }

  /** Checks several kinds of models, and returns whether all have the expected exit codes. */
  static boolean checkAll() throws IOException, ClassNotFoundException {
    System.setProperty("lockstep.patched.training", "true");
    preload();
    try (TemporaryDirectory folder = TemporaryDirectory.create("lockstep-training-")) {
      Path log = folder.path().resolve("log.ndjson");
      Files.writeString(log, "{\"from\": \"a\", \"to\": [1]}\n".repeat(20));
      // A string of TLA+ has the same escape for a backslash as Java.
      String reader = MODULE.replace("log.ndjson", log.toString().replace("\\", "\\\\"));
      String larger = PROTOCOL_CONFIG.replace("{a, b}", "{a, b, c, d}");
      return check(folder, PROTOCOL, larger + " PROPERTY Moves", "1") == 0
          && check(folder, PROTOCOL, larger + " PROPERTY Clears SYMMETRY Renamings", "1") == 0
          && check(folder, PROTOCOL, larger + " INVARIANT Early", "1") == SAFETY_VIOLATED
          && check(folder, reader, CONFIG, "2") == LIVENESS_VIOLATED;
    }
  }

  private static int check(TemporaryDirectory folder, String module, String config, String workers)
      throws IOException {
    Files.writeString(folder.path().resolve("Training.cfg"), config);
    Path file = Files.writeString(folder.path().resolve("Training.tla"), module);
    return TlcMain.runProgram(List.of("-workers", workers, file.toString()));
  }
}
