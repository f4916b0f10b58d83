# Reads JUnit reports of Maven and Vitest. Prints a line for each test, with tabs between its outcome, the variable
# "part", and the name of the test or the reason why it did not run. Each class also gets a line with its seconds.
#
# A test that its own annotation switches off is "skipped". One that gives up because the machine lacks something, by an
# assumption, is "left-out".

function attribute(name,    value) {
    if (!match($0, " " name "=\"[^\"]*\"")) return ""
    value = substr($0, RSTART + length(name) + 3, RLENGTH - length(name) - 4)
    gsub(/&#10;|&#9;|\t/, " ", value); gsub(/&quot;/, "\"", value); gsub(/&apos;/, "'", value)
    gsub(/&lt;/, "<", value); gsub(/&gt;/, ">", value); gsub(/&amp;/, "\\&", value)
    return value
}

function end_test() {
    if (outcome != "") printf "test-%s\t%s\t%s\n", outcome, part, substr(text, 1, 900)
    outcome = ""
}

# What a test has printed may look like a report.
quoted { if (/\]\]>/) quoted = 0; next }

/^[ \t]*<testsuite / {
    suite = attribute("name")
    is_empty = 1
    short = suite
    if (short !~ /\//) sub(/.*\./, "", short)
    if (attribute("time") != "") printf "seconds\t%s\t%s %s\n", part, attribute("time"), short
}
# Maven reports no test of a class that gives up in @BeforeAll.
/^[ \t]*<\/testsuite>/ && is_empty {
    end_test()
    outcome = "left-out"
    text = suite ": none of its tests has run"
}
/^[ \t]*<testcase / {
    end_test()
    is_empty = 0
    outcome = "passed"
    class = attribute("classname")
    if (class !~ /\//) sub(/.*\./, "", class)
    text = class " " attribute("name")
}
/^[ \t]*<(failure|error)[ >\/]/ { outcome = "failed"; text = text ": " attribute("message") }
/^[ \t]*<flaky(Failure|Error)/ { outcome = "unstable" }
/^[ \t]*<skipped/ {
    if (/ type="/) {
        outcome = "left-out"
        text = attribute("message")
        if (text == "") { text = $0; sub(/.*CDATA\[/, "", text) }
        sub(/^[a-zA-Z0-9.]*Exception: /, "", text)
        sub(/^Assumption failed: /, "", text)
        text = class ": " text
    } else {
        outcome = "skipped"
        text = attribute("message")
        if (text == "") { outcome = "left-out"; text = class ": switched off without a reason" }
    }
}
/<!\[CDATA\[/ && !/\]\]>/ { quoted = 1 }
END { end_test() }
