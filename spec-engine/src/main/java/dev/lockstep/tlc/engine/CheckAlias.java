package dev.lockstep.tlc.engine;

import java.util.ArrayList;
import java.util.List;
import tlc2.tool.TLCState;
import tlc2.tool.TLCStateInfo;

/**
 * The states of a counterexample, which TLC 1.8 prints through the {@code ALIAS} if there is one.
 */
final class CheckAlias {

  private CheckAlias() {}

  /**
   * Returns the states to show, and warns if the alias has failed without a word.
   *
   * @param printed the states that TLC has printed; an initial state that violates is not among
   *     them
   */
  static List<TLCStateInfo> shown(
      LoadedSpec spec, List<TLCStateInfo> printed, CheckedModel checked) {
    TLCState error = checked.errorState();
    List<String> alias = Releases.names(spec.tool().getModelConfig(), "getAlias");
    if (error != null
        && !alias.isEmpty()
        && !error.isInitial()
        && printed.size() < error.getLevel()) {
      spec.diagnosis()
          .warn(
              "only the end of the run is shown, because TLC failed in the ALIAS %s: check without it"
                  .formatted(alias.getFirst()));
      return new ArrayList<>(List.of(new TLCStateInfo(error)));
    }
    List<TLCStateInfo> shown = new ArrayList<>(checked.whole(printed));
    if (shown.isEmpty() && error != null) {
      if (!error.isInitial()) {
        spec.diagnosis().warn(CheckFailure.ONLY_THE_END);
      }
      shown.add(Releases.aliased(spec.tool(), error));
    }
    if (!alias.isEmpty()
        && !shown.isEmpty()
        && shown.stream().allMatch(state -> Releases.alias(state).isEmpty())) {
      spec.diagnosis().warn(Alias.useless(alias.getFirst(), "does not give a record"));
    }
    return shown;
  }
}
