package com.rechain.dao.tally.chain.signature;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.rechain.dao.tally.chain.Abi;
import com.rechain.dao.tally.chain.Address;
import com.rechain.dao.tally.chain.Hex;
import com.rechain.dao.tally.chain.Keccak;
import java.util.List;
import java.util.stream.Stream;

/** Hashes and describes EIP-712 {@code Ballot} messages from one list of fields. */
final class Eip712BallotType {

    private static final String NAME = "REChain DAO";
    private static final String VERSION = "1";
    private static final String DOMAIN_FIELDS = "string name,string version";

    private static final byte[] PREFIX = {0x19, 0x01};
    private static final byte[] DOMAIN =
            Keccak.of(
                    Keccak.of("EIP712Domain(" + DOMAIN_FIELDS + ")"),
                    Keccak.of(NAME),
                    Keccak.of(VERSION));

    private record Field(String type, String name) {}

    private final List<Field> fields;
    private final byte[] typeHash;

    /**
     * @param fields as EIP-712 writes them between the brackets of a type
     */
    Eip712BallotType(String fields) {
        this.fields = parse(fields);
        typeHash = Keccak.of("Ballot(" + fields + ")");
    }

    byte[] hash(JsonNode message) {
        Stream<byte[]> words = fields.stream().map(field -> encode(field, message));
        byte[] struct = Keccak.of(Stream.concat(Stream.of(typeHash), words).toArray(byte[][]::new));
        return Keccak.of(PREFIX, DOMAIN, struct);
    }

    ObjectNode typedData(JsonNode message) {
        ObjectNode data = JsonNodeFactory.instance.objectNode().put("primaryType", "Ballot");
        ObjectNode types = data.putObject("types");
        describe(parse(DOMAIN_FIELDS), types.putArray("EIP712Domain"));
        describe(fields, types.putArray("Ballot"));
        data.putObject("domain").put("name", NAME).put("version", VERSION);
        ObjectNode ordered = data.putObject("message");
        fields.forEach(field -> ordered.set(field.name(), message.required(field.name())));
        return data;
    }

    private static byte[] encode(Field field, JsonNode message) {
        JsonNode value = message.required(field.name());
        return switch (field.type()) {
            case "string" -> Keccak.of(value.textValue());
            case "address" -> Abi.encode(new Address(value.textValue()));
            case "uint32" -> Abi.encode(value.longValue());
            case "bytes32" -> Hex.bytes(value.textValue());
            default -> throw new IllegalStateException("no ballot has the type " + field.type());
        };
    }

    private static List<Field> parse(String fields) {
        return Stream.of(fields.split(",", -1))
                .map(field -> field.split(" ", 2))
                .map(words -> new Field(words[0], words[1]))
                .toList();
    }

    private static void describe(List<Field> fields, ArrayNode type) {
        fields.forEach(
                field -> type.addObject().put("name", field.name()).put("type", field.type()));
    }
}
