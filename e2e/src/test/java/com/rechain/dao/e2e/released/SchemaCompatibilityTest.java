package com.rechain.dao.e2e.released;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.rechain.dao.e2e.released.SchemaCompatibility.Direction;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SchemaCompatibilityTest {
    private static final ObjectMapper JSON = new ObjectMapper();

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    {'properties':{'a':{}}}         | {'properties':{}}                           | it.a: missing
                    {'type':'string'}               | {'type':'integer'}                          | it: type [string] is now [integer]
                    {'type':'string'}               | {'type':'string','maxLength':5}             | it: maxLength is now 5
                    {'type':'string','maxLength':9} | {'type':'string','maxLength':5}             | it: maxLength is now 5
                    {'type':'integer'}              | {'type':'integer','minimum':1}              | it: minimum is now 1
                    {'type':'string'}               | {'type':'string','pattern':'x'}             | it: pattern is now "x"
                    {'enum':['A','B']}              | {'enum':['B','C']}                          | it: no longer takes [A]
                    {'type':'array'}                | {'type':'array','uniqueItems':true}         | it: uniqueItems is now true
                    {'type':'string'}               | {'type':'string','not':{'const':'x'}}       | it: not is now {"const":"x"}
                    {'type':'object'}               | {'additionalProperties':false}              | it: no longer takes other fields
                    {'type':'object'}               | {'type':'object','required':['a']}          | it.a: now required
                    {'type':'string'}               | {'anyOf':[{'type':'null'},{'type':'array'}]} | it: none of the alternatives is what it was
                    """)
    void changesThatBreakWritersAreFound(String before, String now, String breach)
            throws Exception {
        assertThat(breaches(Direction.WRITTEN, before, now)).containsExactly(breach);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    {'properties':{'a':{}}}            | {}                                  | it.a: missing
                    {'type':'object','required':['a']} | {'type':'object'}                   | it.a: no longer certain
                    {'enum':['A','B']}                 | {'enum':['B']}                      | it A: no longer sent
                    {'items':{'properties':{'a':{}}}}  | {}                                  | it[].a: missing
                    {'items':{'type':'string'}}        | {'items':{'type':['string','integer']}} | it[]: type [string] is now [string, integer]
                    """)
    void changesThatBreakReadersAreFound(String before, String now, String breach)
            throws Exception {
        assertThat(breaches(Direction.READ, before, now)).containsExactly(breach);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    closed | 'A'     | closed | 'A','B' | it B: new in a closed enum
                    closed | 'A'     | open   | 'A','B' | it B: new in a closed enum
                    closed | 'A'     | open   | 'A'     |
                    open   | 'A'     | open   | 'A','B' |
                    closed | 'A','B' | open   | 'B'     | it A: no longer sent
                    open   | 'A','B' | open   | 'B'     | it A: no longer sent
                    open   | 'A','B' | closed | 'B'     | it A: no longer sent
                    """,
            quoteCharacter = '"')
    void onlyAnEnumThatWasReleasedOpenMayGrowAndNoneMayShrink(
            String was, String before, String is, String now, String breach) throws Exception {
        assertThat(breaches(Direction.READ, enumOf(was, before), enumOf(is, now)))
                .isEqualTo(breach == null ? List.of() : List.of(breach));
    }

    @Test
    void anEnumMayNotBecomeAnyString() throws Exception {
        assertThat(breaches(Direction.READ, enumOf("closed", "'A'"), "{'type':'string'}"))
                .containsExactly("it A: no longer sent");
    }

    @Test
    void aNewValueIsFoundInANullableEnum() throws Exception {
        String nullable = "{'anyOf':[{'enum':[%s]},{'type':'null'}]}";

        assertThat(
                        breaches(
                                Direction.READ,
                                nullable.formatted("'A'"),
                                nullable.formatted("'A','B'")))
                .containsExactly("it: none of the alternatives is what it was");
    }

    @Test
    void aListedValueIsExcusedOnlyInItsOwnEnumAndOnlyIfThatIsOpen() throws Exception {
        String fields = "{'properties':{'a':%s,'b':%s,'c':%s}}";
        String released = enumOf("closed", "'A'");
        JsonNode was = parse(fields.formatted(released, released, released));
        JsonNode is =
                parse(
                        fields.formatted(
                                enumOf("open", "'A','B','C'"),
                                enumOf("open", "'A','B'"),
                                enumOf("closed", "'A','B'")));
        AddedValues added = AddedValues.of(parse("{'a':['B','X'],'c':['B']}"), is);

        assertThat(new SchemaCompatibility(was, is, Direction.READ, added).breaches("it", was, is))
                .containsExactly(
                        "it.a C: new in a closed enum",
                        "it.b B: new in a closed enum",
                        "it.c B: new in a closed enum");
        assertThat(added.unused()).containsExactly("a X", "c B");
    }

    @Test
    void additionsAreCompatible() throws Exception {
        String before = "{'type':'object','properties':{'a':{'type':'string','maxLength':5}}}";
        String now =
                "{'type':'object','properties':{'a':{'type':'string','maxLength':9},'b':{'type':'integer'}}}";

        assertThat(breaches(Direction.WRITTEN, before, now)).isEmpty();
        assertThat(breaches(Direction.READ, before, now)).isEmpty();
    }

    @Test
    void aFieldMayBecomeNullable() throws Exception {
        assertThat(breaches(Direction.READ, "{'type':'string'}", "{'type':['string','null']}"))
                .isEmpty();
    }

    @Test
    void schemasThatContainThemselvesAreComparedOnce() throws Exception {
        String tree =
                "{'$ref':'#/$defs/Tree','$defs':{'Tree':{'properties':{'more':{'$ref':'#/$defs/Tree'}%s}}}}";

        assertThat(breaches(Direction.READ, tree.formatted(",'leaf':{}"), tree.formatted("")))
                .containsExactly("it.leaf: missing");
    }

    private static List<String> breaches(Direction direction, String before, String now)
            throws JsonProcessingException {
        JsonNode was = parse(before);
        JsonNode is = parse(now);
        return new SchemaCompatibility(was, is, direction, AddedValues.NONE)
                .breaches("it", was, is);
    }

    private static String enumOf(String kind, String values) {
        String keyword = kind.equals("open") ? "x-extensible-enum" : "enum";
        return "{'type':'string','%s':[%s]}".formatted(keyword, values);
    }

    private static JsonNode parse(String json) throws JsonProcessingException {
        return JSON.readTree(json.replace('\'', '"'));
    }
}
