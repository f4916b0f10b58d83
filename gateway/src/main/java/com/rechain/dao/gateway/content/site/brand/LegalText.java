package com.rechain.dao.gateway.content.site.brand;

/**
 * An operator's imprint, privacy policy or terms of use.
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
