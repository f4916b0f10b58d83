package com.rechain.dao.gateway.content.openapi;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class MarkdownTest {

    @Test
    void paragraphsAndListItemsBecomeOneLineEach() {
        String text =
                """
                # Title

                One sentence
                in two lines.

                1. First,
                   and more.
                2. Second.
                - Third
                """;

        assertThat(Markdown.unwrapped(text))
                .isEqualTo(
                        """
                        # Title

                        One sentence in two lines.

                        1. First, and more.
                        2. Second.
                        - Third
                        """);
    }

    @Test
    void tablesAndCodeStayAsTheyAre() {
        String text =
                """
                | a | b |
                |---|---|
                | 1 | 2 |

                ```json
                {
                  "code": 1
                }
                ```

                After
                it.
                """;

        assertThat(Markdown.unwrapped(text)).isEqualTo(text.replace("After\nit.", "After it."));
    }
}
