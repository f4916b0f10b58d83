package com.rechain.dao.user.spaces.core.template;

import static com.rechain.dao.user.support.FreshReads.fresh;
import static org.hamcrest.Matchers.equalTo;

import com.rechain.dao.user.support.Person;
import io.quarkus.test.junit.QuarkusTest;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Founders choose whether the quorum of a template counts represented members. */
@QuarkusTest
class RepresentedTemplateIT {
    @ParameterizedTest
    @CsvSource({"COOPERATIVE, true, PRESENT_OR_REPRESENTED", "COOPERATIVE, false, TURNOUT"})
    void theChoiceOfTheFounderIsStoredInTheSettings(
            String template, boolean countRepresented, String base) {
        Person owner = Person.create();
        String slug = Person.newHandle();

        owner.sends(
                        Map.of(
                                "slug",
                                slug,
                                "name",
                                "A space",
                                "template",
                                template,
                                "countRepresented",
                                countRepresented))
                .post("/api/v1/spaces")
                .then()
                .statusCode(201);

        fresh(owner.asks())
                .get("/api/v1/spaces/{slug}/settings", slug)
                .then()
                .body("settings.defaultRules.quorum.base", equalTo(base));
    }
}
