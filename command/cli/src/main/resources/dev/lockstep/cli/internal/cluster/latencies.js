// Draws the latency plot, which has a point for each operation over the time of the run, and the table of percentiles.

const PLOT = { left: 80, right: 980, top: 40, bottom: 320, unanswered: 14 };

/** The grid lines of the logarithmic axis, as powers of ten of milliseconds. */
const DECADES = [-1, 0, 1, 2, 3, 4];

function latencyPlot(calls, periods, seconds) {
  const x = (micros) => PLOT.left + Math.min(1, micros / 1e6 / (seconds || 1)) * (PLOT.right - PLOT.left);
  const y = (millis) => {
    const share = (Math.log10(millis) - DECADES[0]) / (DECADES.length - 1);
    return PLOT.bottom - Math.max(0, Math.min(1, share)) * (PLOT.bottom - PLOT.top);
  };
  const label = (height, text) => svgElement("text", { x: PLOT.left - 8, y: height + 4, "text-anchor": "end" }, text);
  const plot = svgElement("svg", { class: "plot", viewBox: "0 0 1000 345", role: "img", "aria-label": "The latency of each operation over time" });
  for (const [start, end] of periods) {
    plot.append(svgElement("rect", { x: x(start.timeMicros), width: x(end.timeMicros) - x(start.timeMicros), y: 0, height: PLOT.bottom }));
  }
  plot.append(label(PLOT.unanswered, "no answer"));
  for (const millis of DECADES.map((power) => 10 ** power)) {
    plot.append(svgElement("line", { x1: PLOT.left, x2: PLOT.right, y1: y(millis), y2: y(millis) }), label(y(millis), figure(millis) + " ms"));
  }
  for (const time of [0, 0.25, 0.5, 0.75, 1].map((share) => share * seconds)) {
    plot.append(svgElement("text", { x: x(time * 1e6), y: PLOT.bottom + 18, "text-anchor": "middle" }, time.toFixed(1) + " s"));
  }
  for (const outcome of ["failed", "pending", "ok"]) {
    const points = calls.filter((call) => call.outcome === outcome)
      .map((call) => `M${x(call.micros)} ${call.replyLine ? y(call.millis) : PLOT.unanswered}h0`);
    plot.append(svgElement("path", { class: outcome, d: points.join("") }));
  }
  return plot;
}

function latencyTable(latencies) {
  const headings = ["successful operations", "number", "median", "95 %", "99 %", "longest"];
  return h("table", { class: "latencies" }, h("thead", {}, h("tr", {}, headings.map((text) => h("th", {}, text)))),
    h("tbody", {}, latencies.map((row) => h("tr", {}, h("th", { scope: "row" }, row.type), h("td", {}, figure(row.count)),
      [row.medianMillis, row.p95Millis, row.p99Millis, row.maxMillis].map((millis) => h("td", {}, millis.toFixed(1) + " ms"))))));
}
