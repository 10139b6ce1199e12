package dev.lockstep.testbed;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.testbed.internal.Schedule;
import dev.lockstep.testbed.internal.Schedule.Step;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Tests the random schedules of runs on hosts. */
final class HostFaultsTest {

  private static final List<String> NODES = List.of("n1", "n2", "n3");
  private static final List<String> CLIENTS = List.of("c1", "c2", "c3");

  private static List<Schedule> draw(List<String> nodes, String... excluded) {
    Settings settings = new Settings();
    settings.nodes = nodes;
    settings.hosts = new HostSettings();
    settings.requested.addAll(HostFaults.ON_REQUEST);
    settings.excluded.addAll(List.of(excluded));
    return LongStream.range(0, 400)
        .mapToObj(
            seed -> HostFaults.draw(seed, settings.ofRun(), true, nodes, Duration.ofSeconds(30)))
        .toList();
  }

  private static Set<String> names(List<Schedule> schedules) {
    return schedules.stream()
        .flatMap(schedule -> schedule.steps().stream())
        .map(Step::name)
        .collect(Collectors.toSet());
  }

  @Test
  void each_schedule_can_be_read_from_its_text() {
    for (List<String> nodes : List.of(NODES, List.of("n1"))) {
      for (Schedule drawn : draw(nodes)) {
        assertThat(
                Schedule.parseForHosts(
                    "seed " + drawn.seed(),
                    drawn.text(),
                    -1,
                    HostFaults.PATTERNS.keySet(),
                    nodes,
                    CLIENTS))
            .isEqualTo(drawn);
      }
    }
  }

  @Test
  void all_faults_occur_but_the_mix_differs_between_seeds() {
    List<Schedule> schedules = draw(NODES);

    assertThat(names(schedules))
        .containsAll(HostFaults.enabled(Set.of()))
        .containsAll(HostFaults.PATTERNS.keySet());
    for (String fault : HostFaults.enabled(Set.of())) {
      assertThat(schedules).as(fault).anyMatch(one -> !names(List.of(one)).contains(fault));
    }
  }

  @Test
  void faults_hit_a_starting_node_a_majority_and_all_nodes() {
    String text = draw(NODES).stream().map(Schedule::text).collect(Collectors.joining());

    assertThat(text)
        .containsPattern("start (n\\d)\nstop-at-change \\1 ")
        .containsPattern("start (n\\d)\npower-off-at-sync \\1 ")
        .containsPattern("start (n\\d)\nawait-change \\1 \\d+\nisolate \\1\n")
        .containsPattern("power-off n\\d n\\d\n")
        .containsPattern("power-off n\\d n\\d n\\d\n")
        .contains("isolate c1\n", "stop leader\n");
  }

  @Test
  void each_schedule_upgrades_each_node_once_and_in_order() {
    String[] allFaults = HostFaults.enabled(Set.of()).toArray(String[]::new);
    for (List<Schedule> schedules : List.of(draw(NODES), draw(NODES, allFaults))) {
      assertThat(schedules)
          .allSatisfy(
              drawn ->
                  assertThat(drawn.steps().stream().map(Step::line))
                      .filteredOn(line -> line.startsWith("upgrade"))
                      .containsExactly("upgrade n1", "upgrade n2", "upgrade n3"));
    }
    assertThat(names(draw(NODES, "upgrade"))).doesNotContain("upgrade");
  }

  @Test
  void only_the_faults_on_request_are_omitted_by_default() {
    Settings settings = new Settings();
    settings.hosts = new HostSettings();

    assertThat(HostFaults.enabled(settings.ofRun().excluded()))
        .contains("terminate", "slow-disk")
        .doesNotContain("set-clock", "fail-sync");
  }

  @Test
  void excluded_faults_never_occur() {
    assertThat(names(draw(NODES, "kill", "partition", "cut", Schedule.STALLS)))
        .contains("pause", "fill-disk")
        .doesNotContain("isolate", "cut", "random-partition", Schedule.STALLS)
        .doesNotContain("terminate")
        .noneMatch(name -> name.startsWith("stop") || name.startsWith("power"));
    assertThat(names(draw(NODES, "power")))
        .contains("stop")
        .noneMatch(name -> name.startsWith("power"));
  }
}
