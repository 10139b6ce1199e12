package dev.lockstep.catalog.internal;

import java.util.List;

/**
 * The member {@code promise} of a {@code models.json}, which says what a protocol is for.
 *
 * @param text one sentence in plain words
 * @param safety the names of the safety properties that make up the promise
 * @param liveness the names of its liveness properties, if it has any
 */
record Promise(String text, List<String> safety, List<String> liveness) {}
