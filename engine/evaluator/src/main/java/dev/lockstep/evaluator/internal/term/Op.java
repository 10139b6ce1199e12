package dev.lockstep.evaluator.internal.term;

/**
 * The operation that a {@link Term} applies to its operands. Some operations need an additional
 * object, the term's {@link Term#detail detail}.
 */
public enum Op {
  CONSTANT(Form.OTHER, 0),
  SLOT(Form.OTHER, 0),
  /**
   * Reads a slot that may be empty, such as a primed variable that the action has not assigned yet.
   */
  PRIMED(Form.OTHER, 0),
  /** Throws the exception in the term's detail. */
  FAIL(Form.OTHER, 0),
  AND(Form.OTHER, 1, true),
  OR(Form.OTHER, 1, true),
  IF(Form.OTHER, 1),
  /** Calls the {@link RecursiveDefinition} in the term's detail. */
  CALL(Form.OTHER, 200),
  /** Calls the {@link ForeignOperator} in the term's detail. */
  FOREIGN(Form.OTHER, 200),
  /**
   * Evaluates an operand with side effects, unless the slot caches its value. An enclosing binder
   * must bind the slot to {@code FALSE}.
   */
  ONCE(Form.OTHER, 1),

  /** Tests whether an action is enabled. The detail lists the slots of the action's next state. */
  ENABLED(Form.OTHER, 20, true),
  /**
   * The predicate {@code A \cdot B}. The operands are the two actions, followed by the slot that
   * {@code B} assigns for each variable.
   */
  COMPOSED(Form.OTHER, 20, true),
  /**
   * Tests whether the operands are pairwise equal: the first and the second, the third and the
   * fourth, and so on.
   */
  PAIRS_EQUAL(Form.OTHER, 2, true),
  SET_OF(Form.OTHER, 4),
  /** Builds a tuple or a record. The detail is its domain. */
  FUNCTION_OF(Form.OTHER, 5),
  /** A set of tuples or records. The operand is a {@link #FUNCTION_OF} that holds the factors. */
  PRODUCT(Form.STRICT, 50),
  POWER_SET(Form.STRICT, 50),
  FUNCTION_SET(Form.STRICT, 50),
  SEQUENCE_SET(Form.STRICT, 1),
  /** An infinite set. The detail is the operation that tests for membership. */
  INFINITE_SET(Form.OTHER, 0),

  NOT(Form.STRICT, 1, true),
  EQUAL(Form.STRICT, 1, true),
  LESS(Form.STRICT, 1, true),
  AT_MOST(Form.STRICT, 1, true),
  IN(Form.STRICT, 4, true),
  IN_RANGE(Form.STRICT, 1, true),
  IN_DOMAIN(Form.STRICT, 2, true),
  SUBSET_OF(Form.STRICT, 10, true),
  /** Evaluates its operand, and is true unless that fails. */
  IS_DEFINED(Form.STRICT, 1, true),
  // The first of the type tests. They are false for a model value, and fail for any other value of
  // the wrong kind.
  IS_NATURAL(Form.STRICT, 1, true),
  IS_INTEGER(Form.STRICT, 1, true),
  IS_STRING(Form.STRICT, 1, true),
  IS_SEQUENCE(Form.STRICT, 1, true),
  HAS_DOMAIN(Form.STRICT, 1, true),
  /** Like {@link #HAS_DOMAIN}, but the domain is a range that is given by its bounds. */
  HAS_RANGE_DOMAIN(Form.STRICT, 1, true),
  /** Tests whether a record or a tuple has as many fields as a set has elements. */
  HAS_SIZE(Form.STRICT, 1, true),
  /** Tests whether a function has the given key at the given index of its domain. */
  HAS_KEY_AT(Form.STRICT, 1, true),
  IS_BAG(Form.STRICT, 5, true),
  IS_PREFIX(Form.STRICT, 5, true),
  PLUS(Form.STRICT, 1),
  MINUS(Form.STRICT, 1),
  TIMES(Form.STRICT, 1),
  QUOTIENT(Form.STRICT, 2),
  REMAINDER(Form.STRICT, 2),
  POWER(Form.STRICT, 5),
  RANGE(Form.STRICT, 3),
  /** Returns its operand, which forces a lazy set to be listed. */
  IDENTITY(Form.STRICT, 1),
  /** Returns its operand, and fails if that is not a set. */
  AS_SET(Form.STRICT, 0),
  AS_SEQUENCE(Form.STRICT, 1),
  UNION(Form.STRICT, 10),
  INTERSECTION(Form.STRICT, 10),
  DIFFERENCE(Form.STRICT, 10),
  UNION_OF_ALL(Form.STRICT, 20),
  CARDINALITY(Form.STRICT, 1),
  MAXIMUM(Form.STRICT, 1),
  MINIMUM(Form.STRICT, 1),
  APPLY(Form.STRICT, 1),
  DOMAIN(Form.STRICT, 1),
  IMAGE(Form.STRICT, 15),
  /** The function {@code key :> value}. */
  SINGLETON(Form.STRICT, 8),
  MERGE(Form.STRICT, 15),
  LENGTH(Form.STRICT, 1),
  HEAD(Form.STRICT, 1),
  TAIL(Form.STRICT, 6),
  APPEND(Form.STRICT, 6),
  CONCAT(Form.STRICT, 8),
  SUB_SEQUENCE(Form.STRICT, 8),
  REVERSE(Form.STRICT, 8),
  /** Concatenates a collection of sets or sequences into one sequence. */
  FLATTEN(Form.STRICT, 15),
  /** Like {@link #PRODUCT}, but the result is a sequence, and the factors may be sequences. */
  COMBINATIONS(Form.STRICT, 50),
  /** Like {@link #FUNCTION_SET}, but the result is a sequence, and the range may be a sequence. */
  ALL_FUNCTIONS(Form.STRICT, 50),
  /** The subsets of the second operand whose size is the first operand. */
  SUBSETS_OF_SIZE(Form.STRICT, 50),
  SET_TO_BAG(Form.STRICT, 8),
  BAG_COPIES(Form.STRICT, 4),
  BAG_CARDINALITY(Form.STRICT, 5),
  BAG_SUM(Form.STRICT, 20),
  BAG_DIFFERENCE(Form.STRICT, 20),

  LET(Form.BINDER, 1),
  /**
   * Like {@link #LET}, but the slot stays empty if the bound expression fails, because the body may
   * not need it.
   */
  ARGUMENT(Form.BINDER, 1),
  /**
   * The operands are the function, the keys of the path, and the new value. The slot holds the old
   * value, {@code @}.
   */
  EXCEPT(Form.BINDER, 7),
  FOR_ALL(Form.LOOP, 3, true),
  EXISTS(Form.LOOP, 3, true),
  CHOOSE(Form.LOOP, 3),
  /** Selects the items of a set or a sequence that pass a test. The result is of the same kind. */
  FILTER(Form.LOOP, 8),
  /** Builds the sequence of the body's values. */
  MAP(Form.LOOP, 8),
  SET_MAP(Form.LOOP, 15),
  FUNCTION(Form.LOOP, 8),
  SUM(Form.LOOP, 3),
  /**
   * Multiplies the body's values, in the order in which TLC evaluates {@code \A} in an action.
   * Evaluation stops at the first zero.
   */
  MULTIPLY(Form.LOOP, 3),
  /**
   * The operands are the items, the initial result and the body. The slot holds an item, and the
   * next slot holds the result so far.
   */
  FOLD(Form.LOOP, 8),
  /**
   * Sorts by insertion, or by merging if there are more items than the constant second operand. The
   * body compares the value in the slot with the value in the next slot.
   */
  SORT(Form.LOOP, 30),

  // The remaining operations are actions. Evaluated as expressions, they are predicates on steps.
  /**
   * A predicate, and the number of ways in which it is true. TLC generates the successor that many
   * times.
   */
  GUARD(Form.OTHER, 0, true),
  ASSIGN(Form.OTHER, 1, true),
  /** An {@link #ASSIGN} that comes from {@code UNCHANGED}. */
  KEEP(Form.OTHER, 1, true),
  /**
   * {@code x' \in S}. The operands are the primed slot, the values to assign to it, and the
   * membership test that is used if the slot already has a value.
   */
  PICK(Form.OTHER, 1, true),
  /**
   * A true conjunct that labels the steps of its conjunction with the number of an action. The
   * operands are {@code TRUE} and the number.
   */
  MARK(Form.OTHER, 0, true),
  ACTION_AND(Form.OTHER, 1, true),
  ACTION_OR(Form.OTHER, 1, true),
  ACTION_IF(Form.OTHER, 1, true),
  ACTION_CALL(Form.OTHER, 200),
  /** The action that corresponds to {@link #COMPOSED}. */
  ACTION_COMPOSED(Form.OTHER, 20, true),
  ACTION_EXISTS(Form.LOOP, 3, true),
  ACTION_FOR_ALL(Form.LOOP, 3, true);

  /** The way in which an operation evaluates its operands. */
  public enum Form {
    /**
     * All operands, at most three, are evaluated, and {@link StrictOperations} computes the result.
     */
    STRICT,
    /** The last operand is a body in which the term's slot is bound. */
    BINDER,
    /** A binder whose body is evaluated for each item of the first operand. */
    LOOP,
    OTHER
  }

  private final Form form;
  final int cost;
  final boolean isBoolean;

  Op(Form form, int cost) {
    this(form, cost, false);
  }

  Op(Form form, int cost, boolean isBoolean) {
    this.form = form;
    this.cost = cost;
    this.isBoolean = isBoolean;
  }

  /** Returns whether the detail of a term with this operation is a {@link RecursiveDefinition}. */
  public boolean isCall() {
    return this == CALL || this == ACTION_CALL;
  }

  /** Returns whether this operation is {@code \cdot}. */
  public boolean isComposition() {
    return this == COMPOSED || this == ACTION_COMPOSED;
  }

  /** Returns the {@link Term#cost} of this operation without its operands. */
  public int cost() {
    return cost;
  }

  public Form form() {
    return form;
  }

  /** Returns the number of slots that this operation binds in its last operand. */
  public int boundSlots() {
    return this == FOLD || this == SORT ? 2 : form == Form.BINDER || form == Form.LOOP ? 1 : 0;
  }
}
