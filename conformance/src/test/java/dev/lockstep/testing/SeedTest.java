package dev.lockstep.testing;

import static org.assertj.core.api.Assertions.assertThat;

import net.jqwik.api.Example;
import net.jqwik.api.lifecycle.AddLifecycleHook;
import net.jqwik.api.lifecycle.AroundPropertyHook;
import net.jqwik.api.lifecycle.PropertyExecutionResult;
import net.jqwik.api.lifecycle.PropertyExecutor;
import net.jqwik.api.lifecycle.PropertyLifecycleContext;

class SeedTest {

  private static String seed = "none";

  @Example
  @AddLifecycleHook(Innermost.class)
  void a_property_gets_the_seed_of_the_build() {
    assertThat(seed).isEqualTo(System.getProperty("seed", "1"));
  }

  static final class Innermost implements AroundPropertyHook {

    @Override
    public int aroundPropertyProximity() {
      return 1;
    }

    @Override
    public PropertyExecutionResult aroundProperty(
        PropertyLifecycleContext context, PropertyExecutor property) {
      seed = context.attributes().seed().orElse("random");
      return property.execute();
    }
  }
}
