package com.rechain.dao.gateway.content.openapi;

import java.util.regex.Pattern;

/** Unwraps Markdown for the API page, which would otherwise show every line break. */
final class Markdown {
    /** A break between two lines of one paragraph or list item. */
    private static final Pattern WRAPPED =
            Pattern.compile("(?<=[^\\n|])\\n *(?=[^\\s|#>])(?!```|- |\\d+\\. )");

    private static final Pattern CODE = Pattern.compile("(?ms)^```.*?^```$");

    private Markdown() {}

    /** The text with each paragraph in one line; code stays as it is. */
    static String unwrapped(String text) {
        StringBuilder whole = new StringBuilder();
        int end = 0;
        for (var block : CODE.matcher(text).results().toList()) {
            whole.append(join(text.substring(end, block.start()))).append(block.group());
            end = block.end();
        }
        return whole.append(join(text.substring(end))).toString();
    }

    private static String join(String prose) {
        return WRAPPED.matcher(prose).replaceAll(" ");
    }
}
