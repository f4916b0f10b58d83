# The tests of the load lab: four types of test in six scenarios, at three scales. All rates, durations, data sizes and limits are
# defined here; the scripts in k6/, artillery/ and jmeter/ contain none. scenarios.schema.json describes this format, and
# docs/formats/perf-run.md the results.
version: 1

# The performance limits. Values between target and warning miss the target without an alarm.
# latency is the 95th percentile for the requests of a scenario, in milliseconds, measured from when a request was due.
bands:
  latency:
    registration: {target: 200, warning: 500, critical: 1000}    # "User Login": the same hash
    proposal: {target: 200, warning: 500, critical: 1000}        # "Response Time < 200ms"
    voting: {target: 400, warning: 800, critical: 1600}          # "Vote Submission"
    retrieval: {target: 300, warning: 600, critical: 1200}       # "Proposal List"
    upload: {target: 2000, warning: 5000, critical: 10000}       # "File Upload"
    visits: {target: 200, warning: 500, critical: 1000}          # "Response Time < 200ms", for a whole page
  resources:
    errorPercent: {target: 0.1, warning: 0.5, critical: 1}
    cpuPercent: {target: 70, warning: 80, critical: 90}
    memoryPercent: {target: 80, warning: 90, critical: 95}
    diskPercent: {target: 80, warning: 90, critical: 95}
    networkPercent: {target: 70, warning: 80, critical: 90}
    databaseConnections: {target: 100, warning: 150, critical: 200}
    cacheMissPercent: {target: 10, warning: 20, critical: 30}

# judged: whether times and resources decide the result of a run. At scale ci only the sent rate, the errors and the comparison with
# the databases do, because times vary too much there.
scales:
  ci: {judged: false}
  local: {judged: true}
  full: {judged: true}

# The phases of a test, with rates as multiples of the test's rate. A phase begins at the rate where the previous one ends.
shapes:
  baseline:
    ci: [{seconds: 2, from: 1, to: 1}]
    local: [{seconds: 30, from: 1, to: 1}]
    full: [{seconds: 600, from: 1, to: 1}]
  stress:
    ci: [{seconds: 2, from: 0.2, to: 1}]
    local: [{seconds: 40, from: 0.1, to: 1}]
    full: [{seconds: 300, from: 0.1, to: 1}]
  spike:
    ci: [{seconds: 1, from: 0.1, to: 0.1}, {seconds: 1, from: 0.1, to: 1}, {seconds: 1, from: 1, to: 1}]
    local:
      - {seconds: 10, from: 0.1, to: 0.1}
      - {seconds: 1, from: 0.1, to: 1}
      - {seconds: 10, from: 1, to: 1}
      - {seconds: 1, from: 1, to: 0.1}
      - {seconds: 13, from: 0.1, to: 0.1}
    full:
      - {seconds: 60, from: 0.1, to: 0.1}
      - {seconds: 1, from: 0.1, to: 1}
      - {seconds: 30, from: 1, to: 1}
      - {seconds: 1, from: 1, to: 0.1}
      - {seconds: 60, from: 0.1, to: 0.1}
  volume:
    ci: [{seconds: 2, from: 1, to: 1}]
    local: [{seconds: 30, from: 1, to: 1}]
    full: [{seconds: 300, from: 1, to: 1}]

# What readers request: the weight of each kind of read, and how reads are distributed over the proposals (Zipf's exponent).
reading:
  mix: {list: 35, filter: 10, search: 5, next: 15, detail: 25, tally: 10}
  zipf: 1.0
  pageSize: 20

# rate: registrations, proposals, votes, reads, uploads or pages per second at factor 1; for stress and spike, the highest rate.
# data: created through the API before the measurement. A voter votes once on each proposal, so voters times proposals is the
# highest number of votes. rows: must already exist (./dao perf seed). picture: what members upload, shrunken as by the web app (0.75 MB) or
# the original of a phone (5 MB). A member can upload 200 MB a day, and each test has a space of its own with room for 10 GB.
# goals: shown beside the limits.
cells:
  registration:
    baseline:
      rate: {ci: 4, local: 5, full: 5}
      data: {ci: {voters: 2, proposals: 1}, local: {voters: 2, proposals: 1}, full: {voters: 2, proposals: 1}}
      goals: {p99Millis: 150}
    stress:
      rate: {ci: 8, local: 60, full: 60}
      data: {ci: {voters: 2, proposals: 1}, local: {voters: 2, proposals: 1}, full: {voters: 2, proposals: 1}}
      goals: {kneePerSecond: 27, goodputPercent: 90}
    spike:
      rate: {ci: 10, local: 50, full: 50}
      data: {ci: {voters: 2, proposals: 1}, local: {voters: 2, proposals: 1}, full: {voters: 2, proposals: 1}}
      goals: {recoverySeconds: 5}
    volume:
      rate: {ci: 4, local: 5, full: 5}
      data:
        ci: {voters: 16, proposals: 1}
        local: {voters: 400, proposals: 1}
        full: {voters: 2, proposals: 1, rows: {users: 1000000}}
      goals: {p99Millis: 165}
  proposal:
    baseline:
      rate: {ci: 4, local: 10, full: 10}
      data: {ci: {voters: 4, proposals: 1}, local: {voters: 50, proposals: 1}, full: {voters: 200, proposals: 1}}
      goals: {p99Millis: 60}
    stress:
      rate: {ci: 8, local: 60, full: 200}
      data: {ci: {voters: 4, proposals: 1}, local: {voters: 50, proposals: 1}, full: {voters: 200, proposals: 1}}
      goals: {goodputPercent: 90}
    spike:
      rate: {ci: 10, local: 50, full: 100}
      data: {ci: {voters: 4, proposals: 1}, local: {voters: 50, proposals: 1}, full: {voters: 200, proposals: 1}}
      goals: {recoverySeconds: 10}
    volume:
      rate: {ci: 4, local: 10, full: 10}
      data:
        ci: {voters: 4, proposals: 30}
        local: {voters: 50, proposals: 500}
        full: {voters: 200, proposals: 1, rows: {proposals: 100000}}
      goals: {p99Millis: 72}
  voting:
    baseline:
      rate: {ci: 20, local: 100, full: 300}
      data: {ci: {voters: 16, proposals: 4}, local: {voters: 200, proposals: 16}, full: {voters: 1000, proposals: 181}}
      goals: {p99Millis: 40}
    stress:
      rate: {ci: 40, local: 400, full: 4500}
      data: {ci: {voters: 16, proposals: 4}, local: {voters: 200, proposals: 46}, full: {voters: 2000, proposals: 375}}
      goals: {kneePerSecond: 3000, goodputPercent: 90}
    spike:
      rate: {ci: 50, local: 500, full: 3000}
      data: {ci: {voters: 16, proposals: 6}, local: {voters: 200, proposals: 35}, full: {voters: 1000, proposals: 135}}
      goals: {p99Millis: 250, recoverySeconds: 10}
    volume:
      rate: {ci: 20, local: 100, full: 300}
      data:
        ci: {voters: 16, proposals: 4, priorVotes: 64}
        local: {voters: 200, proposals: 16, priorVotes: 10000}
        full: {voters: 1000, proposals: 91, rows: {votes: 5000000}}
      goals: {p99Millis: 44}
  retrieval:
    baseline:
      rate: {ci: 30, local: 200, full: 1000}
      data: {ci: {voters: 2, proposals: 24}, local: {voters: 2, proposals: 200}, full: {voters: 2, proposals: 1000}}
      goals: {p99Millis: 10, hitPercent: 99}
    stress:
      rate: {ci: 60, local: 500, full: 13500}
      data: {ci: {voters: 2, proposals: 24}, local: {voters: 2, proposals: 200}, full: {voters: 2, proposals: 1000}}
      goals: {kneePerSecond: 9000, goodputPercent: 90}
    spike:
      rate: {ci: 60, local: 500, full: 5000}
      data: {ci: {voters: 2, proposals: 24}, local: {voters: 2, proposals: 200}, full: {voters: 2, proposals: 1000}}
      goals: {p99Millis: 50, recoverySeconds: 2}
    volume:
      rate: {ci: 30, local: 100, full: 200}
      data:
        ci: {voters: 2, proposals: 60}
        local: {voters: 2, proposals: 600}
        full: {voters: 2, proposals: 1000, rows: {proposals: 100000}}
      goals: {p99Millis: 50}
  upload:
    baseline:
      rate: {ci: 1, local: 2, full: 4}
      data:
        ci: {voters: 4, proposals: 1, picture: shrunken}
        local: {voters: 50, proposals: 1, picture: shrunken}
        full: {voters: 400, proposals: 1, picture: shrunken}
      goals: {p99Millis: 600}
    stress:
      rate: {ci: 3, local: 15, full: 40}
      data:
        ci: {voters: 4, proposals: 1, picture: shrunken}
        local: {voters: 50, proposals: 1, picture: shrunken}
        full: {voters: 400, proposals: 1, picture: shrunken}
      goals: {goodputPercent: 90}
    spike:
      rate: {ci: 4, local: 10, full: 30}
      data:
        ci: {voters: 4, proposals: 1, picture: shrunken}
        local: {voters: 50, proposals: 1, picture: shrunken}
        full: {voters: 400, proposals: 1, picture: shrunken}
      goals: {recoverySeconds: 10}
    volume:
      rate: {ci: 1, local: 1, full: 2}
      data:
        ci: {voters: 4, proposals: 1, picture: original}
        local: {voters: 50, proposals: 1, picture: original}
        full: {voters: 400, proposals: 1, picture: original}
      goals: {p99Millis: 2000}
  # Each person opens a page every 30 s at the rates of baseline and volume.
  visits:
    baseline:
      rate: {ci: 4, local: 20, full: 166}
      data: {ci: {voters: 4, proposals: 2}, local: {voters: 600, proposals: 10}, full: {voters: 5000, proposals: 10}}
      goals: {p99Millis: 400}
    stress:
      rate: {ci: 6, local: 100, full: 1000}
      data: {ci: {voters: 4, proposals: 2}, local: {voters: 600, proposals: 10}, full: {voters: 5000, proposals: 10}}
      goals: {kneePerSecond: 167, goodputPercent: 90}
    spike:
      rate: {ci: 10, local: 80, full: 500}
      data: {ci: {voters: 4, proposals: 2}, local: {voters: 600, proposals: 10}, full: {voters: 5000, proposals: 10}}
      goals: {recoverySeconds: 10}
    volume:
      rate: {ci: 4, local: 20, full: 166}
      data:
        ci: {voters: 4, proposals: 6}
        local: {voters: 600, proposals: 50}
        full: {voters: 5000, proposals: 10, rows: {votes: 5000000}}
      goals: {p99Millis: 400}
