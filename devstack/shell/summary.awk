# Sums up a run of ./dao test from lines of kind, part and text. Exits with 1 if the run has failed.

function note(heading, line) {
    if ((heading, line) in seen) return
    seen[heading, line] = 1
    if (++noted[heading] <= 40) notes[heading] = notes[heading] "  " line "\n"
}

function show(heading, title) {
    if (!noted[heading]) return
    printf "\n%s\n%s", title, notes[heading]
    if (noted[heading] > 40) printf "  and %d more\n", noted[heading] - 40
}

{ count[$1]++; kind = $1; sub(/^test-/, "", kind) }
kind != "ok" && kind != "passed" && kind != "seconds" { note(kind, $2 ": " $3) }

END {
    passed = count["test-passed"] + count["test-unstable"]
    skipped = count["test-skipped"] + count["test-left-out"]
    # Options for Maven may choose no test in some groups, but not in all.
    if (!count["ok"] && !noted["failed"] || count["empty"] && !passed) note("failed", "no test has run")
    is_strict = strict == "true"
    failed = noted["failed"] || (is_strict && (noted["left-out"] || noted["unstable"]))
    show("skipped", "Skipped, because they do not apply here:")
    show("excused", "Run again, because .ci/unstable-tests names them:")
    show("unstable", "Passed only when run again" (is_strict ? ", which fails this run (--strict):" : ":"))
    show("left-out", is_strict ? "Left out, which fails this run (--strict):" : "Left out on this machine:")
    show("failed", "Failed:")
    printf "\nTook %s. The logs are target/tests-<name>.log.\n", took
    # Checks have no tests to count.
    if (!failed && !noted["left-out"] && !passed && !skipped) { print "OK"; exit }
    printf "%s: %d passed, %d failed", failed ? "FAILED" : noted["left-out"] ? "INCOMPLETE" : "OK", passed, count["test-failed"]
    print skipped ? ", " skipped " skipped" : ""
    exit failed
}
