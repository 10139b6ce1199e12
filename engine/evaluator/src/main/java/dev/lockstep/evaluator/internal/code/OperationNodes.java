package dev.lockstep.evaluator.internal.code;

import dev.lockstep.evaluator.internal.term.ForeignOperator;
import dev.lockstep.evaluator.internal.term.Op;
import dev.lockstep.evaluator.internal.term.StrictOperations;
import dev.lockstep.evaluator.internal.value.EvaluationException;
import dev.lockstep.evaluator.internal.value.Integers;
import dev.lockstep.evaluator.internal.value.Sets;
import dev.lockstep.evaluator.internal.value.Value;
import org.jspecify.annotations.Nullable;

/** The nodes that evaluate all their operands and compute a value from them. */
final class OperationNodes {

  private OperationNodes() {}

  static ExpressionNode fail(EvaluationException failure) {
    return new ExpressionNode() {
      @Override
      Value evaluate(Value[] frame) {
        throw failure;
      }
    };
  }

  static ExpressionNode setOf(ExpressionNode[] elements) {
    return new ExpressionNode() {
      @Override
      Value evaluate(Value[] frame) {
        return Sets.of(values(elements, frame));
      }
    };
  }

  static ExpressionNode foreign(ForeignOperator operator, ExpressionNode[] arguments) {
    return new ExpressionNode() {
      @Override
      Value evaluate(Value[] frame) {
        return operator.apply(values(arguments, frame));
      }
    };
  }

  /** The node that builds a tuple or a record. */
  static final class FunctionOf extends ExpressionNode {
    private final Value domain;
    private final ExpressionNode[] fields;
    private final long domainHash;

    FunctionOf(Value domain, ExpressionNode[] fields) {
      this.domain = domain;
      this.fields = fields;
      this.domainHash = Value.hashOfDomain(domain);
    }

    /** Returns the hash of this node's value without building the value. */
    long hash(Value[] frame) {
      long hash = domainHash;
      for (int i = 0; i < fields.length; i++) {
        hash += fields[i].value(frame).hashAt(i);
      }
      return hash;
    }

    @Override
    Value evaluate(Value[] frame) {
      return Value.function(domain, values(fields, frame));
    }
  }

  /** The node for an operation that {@link StrictOperations} computes. */
  static final class Strict extends ExpressionNode {
    private final StrictOperations primitives;
    private final Op op;
    private final ExpressionNode first;
    private final @Nullable ExpressionNode second;
    private final @Nullable ExpressionNode third;

    Strict(StrictOperations primitives, Op op, ExpressionNode[] operands) {
      this.primitives = primitives;
      this.op = op;
      this.first = operands[0];
      this.second = operands.length > 1 ? operands[1] : null;
      this.third = operands.length > 2 ? operands[2] : null;
    }

    @Override
    Value evaluate(Value[] frame) {
      Value a = first.value(frame);
      if (second == null) {
        return op == Op.LENGTH && a.isSequence()
            ? Value.of(a.items().length)
            : primitives.apply(op, a);
      }
      Value b = second.value(frame);
      // The switch over all operations is an indirect branch, which these two would not be worth.
      if (op == Op.PLUS) {
        return Integers.exact((long) a.asInteger() + b.asInteger());
      } else if (op == Op.MINUS) {
        return Integers.exact((long) a.asInteger() - b.asInteger());
      }
      return third == null
          ? primitives.apply(op, a, b)
          : primitives.apply(op, a, b, third.value(frame));
    }
  }
}
