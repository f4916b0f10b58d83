package com.rechain.dao.proposal.proposal.content;

import com.rechain.dao.platform.text.WrittenText;
import java.util.List;
import java.util.StringJoiner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Removes the sections about some candidates from an election's Markdown text. A section begins
 * with the name as a heading of level 2, and ends at the next heading of level 1 or 2, or at a
 * horizontal rule.
 */
final class CandidateSections {

    private static final Pattern BOUNDARY =
            Pattern.compile(" {0,3}(#{1,2}(\\s.*)?|(-{3,}|\\*{3,}|_{3,})\\s*)");
    private static final Pattern UNDERLINE = Pattern.compile(" {0,3}(-{2,}|=+)\\s*");
    private static final Pattern FENCE = Pattern.compile(" {0,3}(`{3,}+(?!.*`)|~{3,})");

    /** A Markdown link definition, which any part of the text can refer to. */
    private static final Pattern DEFINITION = Pattern.compile(" {0,3}\\[[^\\]]+]:.*");

    private CandidateSections() {}

    /** The text without the sections of these candidates. */
    static String without(List<String> names, String text) {
        List<String> lines = text.lines().toList();
        StringJoiner kept = new StringJoiner("\n");
        boolean isKept = true;
        String fence = "";
        for (int i = 0; i < lines.size(); i++) {
            String line = lines.get(i);
            if (fence.isEmpty()
                    && beginsSection(line, i + 1 < lines.size() ? lines.get(i + 1) : "")) {
                isKept = !names.contains(nameIn(line));
            }
            if (isKept || (fence.isEmpty() && DEFINITION.matcher(line).matches())) {
                kept.add(line);
            }
            fence = fenceAfter(line, fence);
        }
        return kept.toString().stripTrailing();
    }

    private static boolean beginsSection(String line, String next) {
        return BOUNDARY.matcher(line).matches()
                || (!line.isBlank() && UNDERLINE.matcher(next).matches());
    }

    private static String nameIn(String line) {
        return line.startsWith("## ")
                ? WrittenText.cleanLine(line.substring(3).replaceAll("\\\\(.)", "$1"))
                : "";
    }

    /** The fence of the code block that is open after this line; empty if there is none. */
    private static String fenceAfter(String line, String open) {
        Matcher fence = FENCE.matcher(line);
        if (!fence.lookingAt()) {
            return open;
        }
        if (open.isEmpty()) {
            return fence.group(1);
        }
        return fence.group(1).startsWith(open) ? "" : open;
    }
}
