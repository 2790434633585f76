-- Counts failed and late requests. wrk's own percentiles add made-up samples for slow responses, so each thread has one
-- connection and reads the clock itself. The argument is the response time in seconds beyond which a request is late.
local ffi = require("ffi")
ffi.cdef("typedef struct { long s, ns; } time; int clock_gettime(int clock, time *result);")
local time, threads = ffi.new("time"), {}

local function now()
  ffi.C.clock_gettime(1, time) -- CLOCK_MONOTONIC
  return tonumber(time.s) + tonumber(time.ns) / 1e9
end

function setup(thread)
  table.insert(threads, thread)
end

function init(arguments)
  limit, late = tonumber(arguments[1]), 0
end

function request()
  sent = now()
  return wrk.request()
end

function response()
  if now() - sent > limit then late = late + 1 end
end

function done(summary, latency)
  local all, errors = 0, summary.errors
  for _, thread in ipairs(threads) do all = all + thread:get("late") end
  local failed = errors.connect + errors.read + errors.write + errors.status + errors.timeout
  print(summary.requests, failed, all, math.floor(latency.max / 1000))
end
