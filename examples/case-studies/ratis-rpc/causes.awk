# Names the bugs whose traces are in the time line of a violated run. It decides no verdict.

/the faults have ended/ { ended = $1 }

# A leader still retries on the same connection, long after the faults.
ended && $1 > ended + 20 && previous ~ /Failed to appendEntries/ && /TimeoutIOException/ { timedOut = 1 }
ended && $1 > ended + 20 && /NettyRpcProxy - Still have .* requests outstanding/ { reconnected = 1 }

/'term' not found in properties: [{][}]/ { found["empty-raft-meta"] = 1 }

{ previous = $0 }

END {
  if (timedOut && !reconnected) found["RATIS-2329"] = 1
  for (bug in found) print bug
}
