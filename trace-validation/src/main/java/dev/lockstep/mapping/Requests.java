package dev.lockstep.mapping;

import dev.lockstep.trace.LoggedValue;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Stream;

/**
 * The latest requests of one join, by their key, in bounded memory.
 *
 * <p>An answer does not remove its request, since the request may be delivered again. Nor does a
 * request replace an earlier one with its key, which may still be answered. For a key it has all
 * requests or none: with some of them, an answer could be joined to the wrong one.
 */
final class Requests {

  static final int MAX_REQUESTS = 250_000;
  static final int MAX_OF_ONE_KEY = 100;
  static final int MAX_CHARACTERS = 16_000_000;

  /**
   * What is kept of a request.
   *
   * @param values those of {@link JoinRule#fields}, in their order
   * @param sender its values for the key of {@link JoinRule#restart}; may be empty
   * @param restarts how often that sender had restarted before
   */
  record Request(List<LoggedValue> values, String sender, int restarts) {}

  private final SequencedMap<String, List<Request>> byKey = new LinkedHashMap<>();
  private final ForgottenKeys forgotten = new ForgottenKeys();

  /** For each request that was answered, the values by which its first answer was linked to it. */
  private final IdentityHashMap<Request, String> answers = new IdentityHashMap<>();

  private boolean reusesKeys;
  private int count;
  private long characters;

  /**
   * Returns whether different requests had one key although their sender had not restarted between
   * them.
   */
  boolean reusesKeys() {
    return reusesKeys;
  }

  void add(String key, Request request) {
    List<Request> earlier = withKey(key);
    reusesKeys |=
        earlier.stream()
            .anyMatch(other -> other.restarts() == request.restarts() && !other.equals(request));
    int same = earlier.indexOf(request);
    if (same >= 0) {
      // A request that is sent again is the latest with its key, and awaits another answer.
      List<Request> reordered = new ArrayList<>(earlier);
      Request again = reordered.remove(same);
      reordered.add(again);
      answers.remove(again);
      byKey.put(key, List.copyOf(reordered));
      return;
    }
    if (isForgotten(key)) {
      return;
    }
    if (earlier.size() == MAX_OF_ONE_KEY) {
      forget(key);
      return;
    }
    byKey.putLast(key, Stream.concat(earlier.stream(), Stream.of(request)).toList());
    count++;
    characters += characters(key, request);
    while (count > MAX_REQUESTS || characters > MAX_CHARACTERS) {
      forget(byKey.firstEntry().getKey());
    }
  }

  /**
   * Returns all different requests with this key, the latest last, or none if it {@link
   * #isForgotten}.
   */
  List<Request> withKey(String key) {
    return byKey.getOrDefault(key, List.of());
  }

  /** Notes an answer to {@code request}, which {@link #withKey} has returned. */
  void answered(Request request, String link) {
    answers.putIfAbsent(request, link);
  }

  /** Returns the link of the first answer to {@code request}, if it was answered. */
  Optional<String> answer(Request request) {
    return Optional.ofNullable(answers.get(request));
  }

  boolean isForgotten(String key) {
    return !byKey.containsKey(key) && forgotten.mayContain(key);
  }

  private void forget(String key) {
    for (Request request : withKey(key)) {
      count--;
      answers.remove(request);
      characters -= characters(key, request);
    }
    byKey.remove(key);
    forgotten.add(key);
  }

  private static int characters(String key, Request request) {
    return key.length() + request.sender().length() + request.values().toString().length();
  }
}
