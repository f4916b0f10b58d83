package com.rechain.dao.user.chain.token;

import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.platform.text.WrittenText;
import com.rechain.dao.tally.chain.Address;
import com.rechain.dao.tally.chain.node.Block;
import com.rechain.dao.tally.chain.token.TokenFacts;
import com.rechain.dao.tally.rules.TokenRule;
import java.math.BigInteger;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;

/** Reads and writes {@code chain_token}, which has the ERC-20 tokens that the platform tracks. */
public final class TokenRows {
    private static final String INSERT =
            """
            INSERT IGNORE INTO chain_token
              (id, chain_id, contract, name, symbol, decimals, total_supply, has_delegates, seen_block, state, asked_at)
            VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, 'SCANNING', ?)\
            """;
    private static final String UPDATE_STATE =
            "UPDATE chain_token SET state = ?, total_supply = ?, refusal = ?, refusal_detail = ? WHERE id = ?";

    private TokenRows() {}

    public static Optional<Token> find(Connection connection, long chainId, Address contract)
            throws SQLException {
        return Sql.of("SELECT * FROM chain_token WHERE contract = ? AND chain_id = ?")
                .with(contract.bytes(), chainId)
                .first(connection, TokenRows::read);
    }

    public static Optional<Token> find(Connection connection, TokenRule rule) throws SQLException {
        return find(connection, rule.chainId(), Address.of(rule.contract()));
    }

    /** The token; empty if it is being deleted. */
    public static Optional<Token> find(Connection connection, UUID id) throws SQLException {
        return Sql.of("SELECT * FROM chain_token WHERE id = ? AND contract IS NOT NULL", id)
                .first(connection, TokenRows::read);
    }

    /** Inserts a token; returns false if a concurrent request has inserted it already. */
    public static boolean insert(Connection connection, Token token) throws SQLException {
        TokenFacts facts = token.facts();
        return Sql.of(INSERT, token.id(), token.chainId(), token.contract().bytes())
                        .with(
                                truncateLine(facts.name(), 100),
                                truncateLine(facts.symbol(), 20),
                                facts.decimals())
                        .with(
                                facts.totalSupply(),
                                facts.delegates(),
                                token.seenBlock(),
                                token.askedAt())
                        .update(connection)
                == 1;
    }

    /** Records a request for the token, which postpones its deletion; false if it is unknown. */
    public static boolean markAsked(
            Connection connection, long chainId, Address contract, Instant now)
            throws SQLException {
        return Sql.of("UPDATE chain_token SET asked_at = ? WHERE contract = ? AND chain_id = ?")
                        .with(now, contract.bytes(), chainId)
                        .update(connection)
                == 1;
    }

    public static int markDeployed(Connection connection, UUID id, Block first)
            throws SQLException {
        return Sql.of("UPDATE chain_token SET first_block = ?, deployed_at = ? WHERE id = ?")
                .with(first.number(), first.time(), id)
                .update(connection);
    }

    public static int markScanned(Connection connection, UUID id, long block) throws SQLException {
        return Sql.of("UPDATE chain_token SET scanned_block = ? WHERE id = ? AND scanned_block < ?")
                .with(block, id, block)
                .update(connection);
    }

    public static int markWithoutDelegates(Connection connection, UUID id) throws SQLException {
        return Sql.of("UPDATE chain_token SET has_delegates = FALSE WHERE id = ?", id)
                .update(connection);
    }

    public static int markReady(Connection connection, UUID id, BigInteger supply)
            throws SQLException {
        return Sql.of(UPDATE_STATE, Token.State.READY, supply, null, null, id).update(connection);
    }

    public static int markRefused(Connection connection, Token token, TokenProblem why)
            throws SQLException {
        return Sql.of(UPDATE_STATE)
                .with(
                        Token.State.REFUSED,
                        token.facts().totalSupply(),
                        why.code(),
                        why.detail(),
                        token.id())
                .update(connection);
    }

    public static List<UUID> askedBefore(Connection connection, Instant cutoff)
            throws SQLException {
        return Sql.of("SELECT id FROM chain_token WHERE asked_at < ?", cutoff).ids(connection);
    }

    /** Hides a token before it is deleted; false if it was requested since {@code cutoff}. */
    public static boolean hide(Connection connection, UUID id, Instant cutoff) throws SQLException {
        return Sql.of("UPDATE chain_token SET contract = NULL WHERE id = ? AND asked_at < ?")
                        .with(id, cutoff)
                        .update(connection)
                == 1;
    }

    public static int delete(Connection connection, UUID id) throws SQLException {
        return Sql.of("DELETE FROM chain_token WHERE id = ?", id).update(connection);
    }

    /** Cleans a text from a contract or node, and cuts it to the length of its column. */
    static String truncateLine(String text, int maxLength) {
        return WrittenText.cleanLine(text)
                .codePoints()
                .mapToObj(Character::toString)
                .limit(maxLength)
                .collect(Collectors.joining())
                .strip();
    }

    private static Token read(ResultSet row) throws SQLException {
        Instant deployedAt = Columns.instantOrNull(row, "deployed_at");
        String refusal = row.getString("refusal");
        return new Token(
                Columns.id(row, "id"),
                row.getLong("chain_id"),
                Address.of(row.getBytes("contract")),
                new TokenFacts(
                        row.getString("name"),
                        row.getString("symbol"),
                        row.getInt("decimals"),
                        row.getBigDecimal("total_supply").toBigIntegerExact(),
                        row.getBoolean("has_delegates")),
                row.getLong("seen_block"),
                deployedAt == null
                        ? null
                        : new Token.Deployment(row.getLong("first_block"), deployedAt),
                row.getLong("scanned_block"),
                Token.State.valueOf(row.getString("state")),
                refusal == null ? null : new TokenProblem(refusal, row.getString("refusal_detail")),
                Columns.instant(row, "asked_at"));
    }
}
