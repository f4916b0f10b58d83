package com.rechain.dao.notification.mail.phrase;

import io.quarkus.qute.Engine;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.Map;

/** Renders the templates of mails and pages. HTML templates escape all values. */
@ApplicationScoped
public class Templates {
    private final Engine engine;

    public Templates(Engine engine) {
        this.engine = engine;
    }

    /**
     * Renders the template {@code file} with {@code values}.
     *
     * @param root the variable name under which the template accesses the values
     */
    public String fill(String file, String root, Map<String, Object> values) {
        return engine.getTemplate(file).data(root, values).render();
    }
}
