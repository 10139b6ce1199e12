package dev.lockstep.cli.internal.raft;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.lockstep.cli.internal.error.ExitCode;
import dev.lockstep.cli.internal.error.InputException;
import dev.lockstep.cli.internal.output.CommandOutput;
import dev.lockstep.common.internal.text.TextFormats;
import dev.lockstep.common.internal.text.TextTable;
import dev.lockstep.raft.RaftClient;
import dev.lockstep.raft.RaftStatus;
import java.time.Duration;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** The subcommand {@code raft status}, which shows the members and what each node says. */
@Command(
    name = "status",
    header = "Show the leader, and each member's lag and last contact.",
    description = {
      "",
      "The first table is the leader's view of the members. The second has each node's own view,"
          + " and is also shown if there is no leader.",
      ""
    },
    footer = "  lockstep raft status --cluster shop --address a:7001")
final class StatusCommand implements Callable<Integer> {

  @Mixin ClusterOptions cluster = new ClusterOptions();
  @Mixin CommandOutput output;

  @Override
  public Integer call() throws InputException, InterruptedException {
    ClusterSurvey survey;
    try (RaftClient client = cluster.connect()) {
      survey = ClusterSurvey.of(client, cluster.addresses);
    }
    if (output.isJson()) {
      output.print(document(survey));
    } else {
      print(survey);
    }
    if (survey.answers().isEmpty()) {
      return ExitCode.INCONCLUSIVE;
    }
    return survey.problems().isEmpty() ? ExitCode.OK : ExitCode.VIOLATED;
  }

  private void print(ClusterSurvey survey) {
    survey.leader().ifPresent(this::printMembers);
    TextTable nodes =
        new TextTable(
            "node", "address", "role", "term", "leader", "last", "committed", "applied", "hears");
    survey
        .answers()
        .forEach(
            (address, node) ->
                nodes.row(
                    node.name(),
                    address,
                    role(node),
                    node.term(),
                    node.leader().orElse("none"),
                    node.lastIndex(),
                    node.commitIndex(),
                    node.appliedIndex(),
                    heard(node)));
    if (!nodes.isEmpty()) {
      output.table(2, nodes);
    }
    survey.failures().forEach((address, reason) -> output.line("  " + address + ": " + reason));
    output.line("");
    survey.problems().forEach(problem -> output.line(output.style().bad(problem)));
    if (survey.problems().isEmpty()) {
      output.line(output.style().good("the cluster is healthy"));
    }
  }

  private void printMembers(RaftStatus leader) {
    output.line("%s leads %s in term %s".formatted(leader.name(), cluster.cluster, leader.term()));
    output.line("");
    TextTable table = new TextTable("member", "address", "role", "lag", "last contact", "state");
    for (RaftStatus.Member member : leader.members().values()) {
      String state = state(member);
      table.row(
          member.name(),
          member.address(),
          role(leader, member),
          member.lag().orElse(0),
          member
              .sinceLastContact()
              .map(time -> TextFormats.duration(time) + " ago")
              .orElse("never"),
          state.equals("ready") ? state : output.style().bad(state));
    }
    if (!table.isEmpty()) {
      output.table(2, table);
      output.line("");
    }
  }

  private ObjectNode document(ClusterSurvey survey) {
    ObjectNode document = output.document().put("cluster", cluster.cluster);
    document.put("healthy", survey.problems().isEmpty());
    survey.problems().forEach(document.putArray("problems")::add);
    document.put("leader", survey.leader().map(RaftStatus::name).orElse(null));
    ArrayNode members = document.putArray("members");
    survey.leader().ifPresent(leader -> addMembers(members, leader));
    ArrayNode nodes = document.putArray("nodes");
    survey
        .answers()
        .forEach(
            (address, node) ->
                addMembers(
                    nodes
                        .addObject()
                        .put("name", node.name())
                        .put("address", address)
                        .put("role", role(node))
                        .put("term", node.term())
                        .put("leader", node.leader().orElse(null))
                        .put("lastIndex", node.lastIndex())
                        .put("commitIndex", node.commitIndex())
                        .put("appliedIndex", node.appliedIndex())
                        .put("snapshotIndex", node.snapshotIndex())
                        .putArray("members"),
                    node));
    survey.failures().forEach(document.putObject("unanswered")::put);
    return document;
  }

  private static void addMembers(ArrayNode array, RaftStatus node) {
    for (RaftStatus.Member member : node.members().values()) {
      ObjectNode entry =
          array
              .addObject()
              .put("name", member.name())
              .put("address", member.address())
              .put("role", role(node, member))
              .put("state", state(member));
      member.lag().ifPresent(lag -> entry.put("lag", lag));
      member
          .sinceLastContact()
          .map(Duration::toMillis)
          .ifPresent(millis -> entry.put("lastContactMillis", millis));
      member.fallbackAddress().ifPresent(address -> entry.put("fallbackAddress", address));
    }
  }

  private static String role(RaftStatus node) {
    return node.isRemoved() ? "removed" : TextFormats.word(node.role());
  }

  private static String role(RaftStatus node, RaftStatus.Member member) {
    if (node.leader().filter(member.name()::equals).isPresent()) {
      return "leader";
    }
    return member.isVoter() ? "follower" : "learner";
  }

  private static String state(RaftStatus.Member member) {
    if (!member.isReachable()) {
      return "unreachable";
    }
    if (member.isRepairing()) {
      return "repairing";
    }
    return member.isReady() ? "ready" : "not ready";
  }

  /** Lists the members that a node hears, each with its state unless it is ready. */
  private static String heard(RaftStatus node) {
    return String.join(
        ", ",
        node.members().values().stream()
            .filter(RaftStatus.Member::isReachable)
            .map(
                each -> each.name() + (state(each).equals("ready") ? "" : " (" + state(each) + ")"))
            .toList());
  }
}
