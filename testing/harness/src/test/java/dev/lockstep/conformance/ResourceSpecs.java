package dev.lockstep.conformance;

import dev.lockstep.tlc.Spec;
import dev.lockstep.tlc.SpecSource;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;

/** Loads the specs among the test resources, and compares code with them. */
public final class ResourceSpecs {

  private ResourceSpecs() {}

  /** Returns the module {@code name.tla} with the configuration {@code name.cfg}. */
  public static SpecSource source(String name) throws Exception {
    return SpecSource.ofFiles(file(name + ".tla"), file(name + ".cfg"), List.of());
  }

  public static <M> ComparisonReport compare(String name, Binding<M> binding) throws Exception {
    try (Spec spec = Spec.load(source(name))) {
      Cluster<M> cluster = binding.cluster(new Constants(spec.constants()));
      return Comparison.run(spec, binding, cluster, ComparisonOptions.DEFAULT);
    }
  }

  private static Path file(String name) throws Exception {
    return Path.of(Objects.requireNonNull(ResourceSpecs.class.getResource(name)).toURI());
  }
}
