package com.rechain.dao.notification.mail.phrase;

import io.quarkus.qute.Engine;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.Map;

/** Fills the templates of mails and pages. Those in HTML escape all values. */
@ApplicationScoped
public class Templates {
    private final Engine engine;

    public Templates(Engine engine) {
        this.engine = engine;
    }

    /**
     * The template {@code file} filled with {@code values}.
     *
     * @param root the name by which the template calls the values
     */
    public String fill(String file, String root, Map<String, Object> values) {
        return engine.getTemplate(file).data(root, values).render();
    }
}
