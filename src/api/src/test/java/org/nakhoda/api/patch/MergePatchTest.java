package org.nakhoda.api.patch;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

class MergePatchTest {
    /** The first block is the table of RFC 7386, appendix A. */
    @ParameterizedTest(name = "{0} with {1}")
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "{'a':'b'} | {'a':'c'} | {'a':'c'}",
                "{'a':'b'} | {'b':'c'} | {'a':'b','b':'c'}",
                "{'a':'b'} | {'a':null} | {}",
                "{'a':'b','b':'c'} | {'a':null} | {'b':'c'}",
                "{'a':['b']} | {'a':'c'} | {'a':'c'}",
                "{'a':'c'} | {'a':['b']} | {'a':['b']}",
                "{'a':{'b':'c'}} | {'a':{'b':'d','c':null}} | {'a':{'b':'d'}}",
                "{'a':[{'b':'c'}]} | {'a':[1]} | {'a':[1]}",
                "['a','b'] | ['c','d'] | ['c','d']",
                "{'a':'b'} | ['c'] | ['c']",
                "{'a':'foo'} | null | null",
                "{'a':'foo'} | 'bar' | 'bar'",
                "{'e':null} | {'a':1} | {'e':null,'a':1}",
                "[1,2] | {'a':'b','c':null} | {'a':'b'}",
                "{} | {'a':{'bb':{'ccc':null}}} | {'a':{'bb':{}}}",
                "{'a':[]} | {'a':[1,[null],{'b':null}]} | {'a':[1,[null],{}]}",
                "{'z':1,'a':{'y':1,'b':2}} | {'a':{'b':3},'n':0} | {'z':1,'a':{'y':1,'b':3},'n':0}"
            })
    void merges(String document, String patch, String expected) {
        JsonNode before = JsonPatchTest.json(document);
        JsonNode merged = new MergePatch(JsonPatchTest.json(patch)).apply(before);
        assertThat(merged).hasToString(JsonPatchTest.json(expected).toString());
        assertThat(before).isEqualTo(JsonPatchTest.json(document));
    }
}
