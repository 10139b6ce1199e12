package dev.lockstep.turns;

import dev.lockstep.catalog.Catalog;
import dev.lockstep.catalog.Protocol;
import dev.lockstep.conformance.Bindings;
import dev.lockstep.mutants.MutantSet;
import dev.lockstep.turns.ProtocolTest.Having;
import java.lang.reflect.Method;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.ArgumentsProvider;
import org.junit.jupiter.params.support.ParameterDeclarations;

/** Gives a {@link ProtocolTest} its protocols, and keeps which of them passed. */
final class ProtocolsInTurn implements ArgumentsProvider, InvocationInterceptor {

  @Override
  public Stream<Arguments> provideArguments(
      ParameterDeclarations parameters, ExtensionContext context) {
    Method test = context.getRequiredTestMethod();
    ProtocolTest about = test.getAnnotation(ProtocolTest.class);
    Catalog catalog = Catalog.load();
    Stream<Protocol> named =
        about.of().length == 0
            ? catalog.protocols().stream()
            : Stream.of(about.of()).map(catalog::protocol);
    List<String> protocols =
        named.map(Protocol::name).filter(name -> has(name, about.value())).toList();
    Turn turn = Turn.get();
    return turn.of(test, protocols).stream()
        .map(name -> Arguments.of(name, turn.sample(test, name)));
  }

  private static boolean has(String protocol, Having having) {
    return switch (having) {
      case SPEC -> true;
      case CODE -> Bindings.of(protocol).isPresent();
      case SHARED_FAULTS ->
          MutantSet.of(protocol).stream()
              .flatMap(set -> set.mutants().stream())
              .anyMatch(mutant -> mutant.twin().isPresent());
    };
  }

  @Override
  public void interceptTestTemplateMethod(
      Invocation<Void> invocation,
      ReflectiveInvocationContext<Method> invoked,
      ExtensionContext context)
      throws Throwable {
    invocation.proceed();
    Turn.get().passed(invoked.getExecutable(), (String) invoked.getArguments().getFirst());
  }
}
