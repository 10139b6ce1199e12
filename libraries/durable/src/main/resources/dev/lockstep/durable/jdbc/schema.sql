-- The tables of durable executions. Times are milliseconds since 1970, by the database's clock.
-- For SQLite, declare the column seq of durable_event as INTEGER PRIMARY KEY.

-- A single row with the version of the tables.
CREATE TABLE IF NOT EXISTS durable_schema (
  version INTEGER NOT NULL PRIMARY KEY
);

-- One row for each execution. Every change of an execution locks its row.
CREATE TABLE IF NOT EXISTS durable_execution (
  id VARCHAR(200) NOT NULL PRIMARY KEY,
  program VARCHAR(200) NOT NULL,
  input TEXT NOT NULL,
  -- The promise for the execution's result.
  promise_state VARCHAR(16) NOT NULL,
  promise_value TEXT,
  deadline BIGINT NOT NULL,
  settled_at BIGINT NOT NULL,
  -- The state of its task, and the worker that holds it.
  task_state VARCHAR(16) NOT NULL,
  version INTEGER NOT NULL,
  since BIGINT NOT NULL,
  worker VARCHAR(200),
  -- The end of the lease. While the task is pending, the time of the next attempt of a step, or 0.
  lease_until BIGINT NOT NULL,
  -- The reason that it is halted, or else the last failed attempt of its next step, as JSON.
  problem TEXT,
  recorded BOOLEAN NOT NULL,
  -- Incremented by each change, except for a step that the worker appends.
  revisions BIGINT DEFAULT 0 NOT NULL,
  changed_at BIGINT DEFAULT 0 NOT NULL,
  started_at BIGINT DEFAULT 0 NOT NULL,
  -- The time at which a worker must next attend to it, or the time at which it ended.
  due_at BIGINT DEFAULT 0 NOT NULL,
  -- The number of workers lost in a row at the same step, and the length of the journal then.
  losses INTEGER DEFAULT 0 NOT NULL,
  lost_at INTEGER DEFAULT 0 NOT NULL,
  -- The version of the program that started it, if one was set.
  program_version VARCHAR(200),
  -- Whether it is halted because a worker's program does not match the journal.
  mismatched BOOLEAN DEFAULT FALSE NOT NULL,
  -- The number of its answers in durable_early.
  early INTEGER DEFAULT 0 NOT NULL,
  -- Its queue. waits_in repeats the name while it is waiting for a worker, and is otherwise empty.
  queue VARCHAR(200),
  waits_in VARCHAR(200) DEFAULT '' NOT NULL,
  -- Its parent, and the name of the parent's call that it settles.
  parent VARCHAR(200),
  parent_step VARCHAR(200),
  -- The parent's start time, which tells the parent from a later execution with the same id.
  parent_started_at BIGINT DEFAULT 0 NOT NULL,
  -- For a fork, the step number and the id of the original execution.
  fork_of VARCHAR(220)
);

CREATE INDEX IF NOT EXISTS durable_execution_by_wait
  ON durable_execution (task_state, waits_in, due_at);

CREATE INDEX IF NOT EXISTS durable_execution_by_program ON durable_execution (program, id);

-- One row for each queue. A worker locks the row before it acquires an execution of the queue.
CREATE TABLE IF NOT EXISTS durable_queue (
  name VARCHAR(200) NOT NULL PRIMARY KEY
);

-- The next and the recent start times of scheduled programs. Processes with different schedules
-- for the same program have separate rows.
CREATE TABLE IF NOT EXISTS durable_schedule (
  program VARCHAR(200) NOT NULL,
  start_at BIGINT NOT NULL,
  started BOOLEAN NOT NULL,
  PRIMARY KEY (program, start_at)
);

-- The journals, with one row for each step.
CREATE TABLE IF NOT EXISTS durable_step (
  execution VARCHAR(200) NOT NULL REFERENCES durable_execution (id),
  step INTEGER NOT NULL,
  kind VARCHAR(8) NOT NULL,
  name VARCHAR(200) NOT NULL,
  promise_state VARCHAR(16) NOT NULL,
  promise_value TEXT,
  deadline BIGINT NOT NULL,
  timer BOOLEAN NOT NULL,
  settled_at BIGINT NOT NULL,
  -- Whether settling this step wakes the execution.
  awaited BOOLEAN NOT NULL,
  PRIMARY KEY (execution, step)
);

-- Answers that arrived before their calls.
CREATE TABLE IF NOT EXISTS durable_early (
  execution VARCHAR(200) NOT NULL REFERENCES durable_execution (id),
  name VARCHAR(200) NOT NULL,
  promise_state VARCHAR(16) NOT NULL,
  promise_value TEXT,
  came_at BIGINT NOT NULL,
  PRIMARY KEY (execution, name)
);

-- The events of recorded executions.
CREATE TABLE IF NOT EXISTS durable_event (
  seq BIGINT GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
  execution VARCHAR(200) NOT NULL REFERENCES durable_execution (id),
  -- For an event of a worker, its name and the event's sequence number among that worker's events.
  worker VARCHAR(200),
  ordinal BIGINT NOT NULL,
  event TEXT NOT NULL
);

CREATE INDEX IF NOT EXISTS durable_event_by_execution ON durable_event (execution, seq)
