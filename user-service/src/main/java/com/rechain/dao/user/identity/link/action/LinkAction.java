package com.rechain.dao.user.identity.link.action;

import com.rechain.dao.user.identity.link.LinkKind;
import com.rechain.dao.user.identity.link.MailLink;
import com.rechain.dao.user.shared.web.Client;
import java.util.List;
import java.util.Map;

/**
 * The action that runs when the user presses the button on a mail link's page. Each kind of link
 * has one implementation, a CDI bean, and one page in the web app.
 */
public interface LinkAction {
    LinkKind kind();

    /** The form fields that the user must fill in first. */
    default List<LinkField> fields(MailLink link) {
        return List.of();
    }

    /**
     * The values for the page's text placeholders, such as {@code handle}, and the page's {@code
     * locale} if it is known.
     */
    default Map<String, String> words(MailLink link) {
        return Map.of();
    }

    /**
     * Performs the action. An implementation must call {@link
     * com.rechain.dao.user.identity.link.MailLinks#use} in the transaction of its change, and
     * change nothing if that returns false.
     */
    LinkOutcome perform(MailLink link, LinkAnswers answers, Client client);
}
