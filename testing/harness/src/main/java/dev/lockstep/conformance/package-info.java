/**
 * Compares code with its spec in both directions.
 *
 * <p>A {@link dev.lockstep.conformance.Cluster} is the code's counterpart of a model: nodes with
 * protocol cores on a {@link dev.lockstep.conformance.Network}, and all events that may happen to
 * them. A {@link dev.lockstep.conformance.World} is one state of a cluster. {@link
 * dev.lockstep.conformance.Comparison} visits all worlds breadth first, and compares the next steps
 * of code and spec in each.
 *
 * <p>This package does not depend on any protocol. To add a protocol:
 *
 * <ol>
 *   <li>write its cores ({@link dev.lockstep.core.Core}), with one method for each action of the
 *       spec, and with records for states, inputs and messages;
 *   <li>write a {@link dev.lockstep.conformance.Binding}, which builds the cluster from the
 *       constants of a model and maps a world to the spec's variables ({@link
 *       dev.lockstep.conformance.Variables});
 *   <li>for a protocol of the catalog, list the binding in {@code
 *       META-INF/services/dev.lockstep.conformance.Binding} and mark the models to compare with
 *       {@code "conform": true} in the protocol's {@code models.json}.
 * </ol>
 *
 * <p>You can compare your own core with your own spec without the catalog:
 *
 * <pre>{@code
 * SpecSource source = SpecSource.ofFiles(Path.of("Turns.tla"), Path.of("Turns.cfg"), List.of());
 * try (Spec spec = Spec.load(source)) {
 *   Binding<Ball> binding = new TurnsBinding();
 *   Cluster<Ball> cluster = binding.cluster(new Constants(spec.constants()));
 *   ComparisonReport report =
 *       Comparison.run(spec, binding, cluster, ComparisonOptions.DEFAULT.withThreads(2));
 *   if (report.verdict() != Verdict.HOLDS) {
 *     report.divergence().ifPresent(divergence -> ...);
 *   }
 * }
 * }</pre>
 *
 * <p>The test {@code OwnCoreTest} of this package contains the complete example.
 *
 * <p>A model may declare SYMMETRY, and may bound its states with a CONSTRAINT, which then bounds
 * the code too. The guards of the {@code MC} module also bound the code of a protocol in the
 * catalog. Only a module that counts in variables of its own needs {@link
 * dev.lockstep.conformance.Bounds} in Java. A model with a VIEW or an ACTION_CONSTRAINT is
 * rejected, because TLC then counts different states from those that the code has.
 */
@NullMarked
package dev.lockstep.conformance;

import org.jspecify.annotations.NullMarked;
