package com.rechain.dao.gateway.content.site.brand;

/**
 * A text that an operator has to show.
 *
 * @param page the path of its page without the slash, such as {@code imprint}
 * @param language such as {@code de}; empty if the file does not name one
 * @param markdown never blank
 */
record LegalText(String page, String language, String markdown) {
    boolean isForTheSamePage(LegalText other) {
        return page.equals(other.page) && language.equals(other.language);
    }
}
