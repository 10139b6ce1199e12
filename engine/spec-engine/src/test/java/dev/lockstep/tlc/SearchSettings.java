package dev.lockstep.tlc;

import dev.lockstep.tlc.internal.settings.CheckListener;
import dev.lockstep.tlc.internal.settings.CheckSettings;
import dev.lockstep.tlc.internal.settings.CheckSettings.Flag;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/** Creates the settings for the tests of a search. */
final class SearchSettings {

  private SearchSettings() {}

  static CheckSettings with(CheckListener listener, Flag... flags) {
    return of(Set.of(flags), List.of(), listener);
  }

  static CheckSettings withPostcondition(String name) {
    return of(Set.of(), List.of(name), CheckListener.NONE);
  }

  private static CheckSettings of(
      Set<Flag> flags, List<String> postconditions, CheckListener listener) {
    return new CheckSettings(
        flags, OptionalLong.empty(), postconditions, Optional.empty(), listener);
  }
}
