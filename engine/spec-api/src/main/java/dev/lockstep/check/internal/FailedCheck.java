package dev.lockstep.check.internal;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.lockstep.common.internal.text.TextOutput;
import dev.lockstep.diagram.internal.StepNames;
import dev.lockstep.tlc.internal.spec.CheckException;

/** The details of a check that has no verdict, because an expression cannot be evaluated. */
public record FailedCheck(String name, CheckSubject subject, CheckException failure) {

  /** Prints the warnings, and the run to the state with the error. */
  public void print(TextOutput output) {
    new CheckText(output, StepNames.of(subject.source())).show(name, failure, subject);
  }

  /** Returns the same details as JSON. */
  public ObjectNode toJson() {
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    CheckJson.add(json, failure);
    return json;
  }
}
