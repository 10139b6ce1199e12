// Prepares a history for the timeline. As in the checker, time is the position of an event in the log.

/** If there are more processes than this, a new process reuses the lane of one that has ended. */
const MAX_OWN_LANES = 16;

/** The event that ends each kind of fault in Jepsen's tests. In addition, stop-X ends start-X. */
const FAULT_ENDS = new Map([["kill", "start"], ["pause", "resume"], ["partition", "heal"]]);

function readLog(run) {
  const operations = run.operations.map(([process, from, to, outcome, text, lines], number) => ({
    number, process, from, to, outcome, text, lines, name: run.anomalies ? "T" + (number + 1) : "", lane: 0, nextFrom: 0, rank: 0,
  }));
  const last = operations.reduce((most, one) => Math.max(most, one.to), run.faults.at(-1)?.position ?? 0);
  const events = last + 1;
  const lanes = intoLanes(operations, run.processes.length);
  const byName = new Intl.Collator("en", { numeric: true });
  lanes.sort(([one], [other]) => byName.compare(run.processes[one.process], run.processes[other.process]));
  lanes.forEach((lane, number) => lane.forEach((operation, index) => {
    operation.lane = number;
    operation.nextFrom = lane[index + 1]?.from ?? events;
    if (operation.outcome === "pending") {
      operation.to = operation.nextFrom - 0.5;
    }
  }));
  return {
    operations, lanes, events, processes: run.processes, faults: run.faults, periods: periodsOf(run.faults),
    scale: scaleOf(run, events), order: pointsOf((run.order ?? []).map((number) => operations[number])),
  };
}

/**
 * Returns the numbers by which the text names the events: their lines, or their indexes if events share a line.
 * An event whose line is not known has no number.
 */
function scaleOf(run, events) {
  if (run.sharesLines) {
    return { unit: "index", units: "indexes", numbers: Array.from({ length: events }, (unused, position) => position) };
  }
  const numbers = new Array(events);
  run.faults.forEach(({ position, line }) => { numbers[position] = line; });
  for (const [, from, to, , , , fromLine, toLine] of run.operations) {
    numbers[from] = fromLine;
    numbers[to] = toLine;
  }
  return { unit: "line", units: "lines", numbers };
}

/** Places each operation of an order at the earliest position that its invocation and its predecessors allow. */
function pointsOf(order) {
  let earliest = 0;
  order.forEach((operation, index) => (operation.rank = index + 1));
  const gaps = Map.groupBy(order, (operation) => (earliest = Math.max(earliest, operation.from)));
  return [...gaps].flatMap(([start, operations]) =>
    operations.map((operation, index) => ({ operation, position: start + (index + 1) / (operations.length + 1) })));
}

function intoLanes(operations, processes) {
  const ends = new Array(processes);
  for (const operation of operations) {
    ends[operation.process] = operation.to;
  }
  const lanes = [];
  const laneOf = new Map();
  for (const operation of operations) {
    if (!laneOf.has(operation.process)) {
      const free = processes > MAX_OWN_LANES ? lanes.findIndex((lane) => ends[lane.at(-1).process] < operation.from) : -1;
      laneOf.set(operation.process, free >= 0 ? free : lanes.push([]) - 1);
    }
    lanes[laneOf.get(operation.process)].push(operation);
  }
  return lanes;
}

/** Returns the periods from each fault to the event that ends it. Jepsen logs both events twice. */
function periodsOf(faults) {
  const periods = [];
  const open = new Map();
  let ended = null;
  for (const { name, position } of faults) {
    const end = name.startsWith("start") ? name.replace("start", "stop") : FAULT_ENDS.get(name);
    if (open.has(name)) {
      periods.push({ from: open.get(name), to: position });
      open.delete(name);
      ended = name;
    } else {
      if (name === ended) {
        periods.at(-1).to = position;
      } else if (end && !open.has(end)) {
        open.set(end, position);
      }
      ended = null;
    }
  }
  return periods;
}

/** Returns the index of the first operation of a lane that ends at or after a position. */
function firstUntil(lane, position) {
  let low = 0;
  let high = lane.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (lane[middle].to < position) {
      low = middle + 1;
    } else {
      high = middle;
    }
  }
  return low;
}
