package com.rechain.dao.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URI;
import java.net.URLDecoder;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Pipeline;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.Response;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.exceptions.JedisException;
import redis.clients.jedis.params.ScanParams;
import redis.clients.jedis.resps.ScanResult;

/**
 * Empties Redis for a restore, because its caches would show data that are newer than the backup.
 *
 * @param mode {@code standalone}, {@code sentinel} or {@code cluster}, as for the services
 * @param urls addresses such as {@code rediss://user:password@host:6379/1}, separated by commas
 * @param masterName the name of the primary at the sentinels
 */
record RedisCleaner(String mode, String urls, String masterName) {
    private static final int SLOTS_COLUMN = 8;
    private static final int CONNECT_TIMEOUT_MILLIS = 5_000;
    // Emptying a large server takes seconds.
    private static final int READ_TIMEOUT_MILLIS = 60_000;

    void clear() {
        List<Server> configured =
                Stream.of(urls.split(",", -1))
                        .map(url -> Server.of(URI.create(url.strip())))
                        .toList();
        try {
            for (Server primary : primaries(configured)) {
                try (Jedis redis = primary.connect()) {
                    clear(redis);
                }
            }
        } catch (JedisException e) {
            throw new BackupException("Failed to empty Redis: " + reason(e), e);
        }
    }

    private static void clear(Jedis redis) {
        try {
            redis.flushDB();
        } catch (JedisDataException _) {
            // Many installations disable FLUSHDB, so delete key by key. Keys may be binary.
            byte[] cursor = ScanParams.SCAN_POINTER_START_BINARY;
            ScanResult<byte[]> page;
            do {
                page = redis.scan(cursor, new ScanParams().count(1_000));
                unlink(redis, page.getResult());
                cursor = page.getCursorAsBytes();
            } while (!page.isCompleteIteration());
        }
    }

    /** Sends a command for each key, because a cluster refuses one command for several keys. */
    private static void unlink(Jedis redis, List<byte[]> keys) {
        try (Pipeline pipeline = redis.pipelined()) {
            List<Response<Long>> answers = keys.stream().map(key -> pipeline.unlink(key)).toList();
            pipeline.sync();
            // A refused command throws only when its answer is read.
            answers.forEach(Response::get);
        }
    }

    private List<Server> primaries(List<Server> configured) {
        return switch (mode) {
            case "sentinel" -> List.of(primaryOfSentinels(configured));
            case "cluster" -> primariesOfCluster(configured.getFirst());
            default -> configured;
        };
    }

    private Server primaryOfSentinels(List<Server> sentinels) {
        JedisException last = new JedisException("no sentinel knows " + masterName);
        for (Server sentinel : sentinels) {
            try (Jedis redis = sentinel.connect()) {
                List<String> address = redis.sentinelGetMasterAddrByName(masterName);
                if (address != null) {
                    return sentinel.peer(String.join(":", address));
                }
            } catch (JedisException e) {
                last = e;
            }
        }
        throw last;
    }

    /** Lines of {@code CLUSTER NODES} are: id, host:port@bus, flags, five more, and the slots. */
    private static List<Server> primariesOfCluster(Server node) {
        try (Jedis redis = node.connect()) {
            return redis.clusterNodes()
                    .lines()
                    .map(line -> line.strip().split(" ", SLOTS_COLUMN + 1))
                    // A primary that has failed and was replaced is listed without slots.
                    .filter(parts -> parts.length > SLOTS_COLUMN && parts[2].contains("master"))
                    .map(parts -> node.peer(parts[1].substring(0, parts[1].indexOf('@'))))
                    .toList();
        }
    }

    /** Jedis keeps the reason for a failed connection as a cause or a suppressed exception. */
    private static String reason(JedisException e) {
        if (e instanceof JedisDataException) {
            return "it refused a command: " + e.getMessage();
        }
        Throwable cause = e.getSuppressed().length > 0 ? e.getSuppressed()[0] : e.getCause();
        return String.valueOf(Objects.requireNonNullElse(cause, e).getMessage());
    }

    /** A Redis server, with the account, encryption and database number of {@code url}. */
    private record Server(HostAndPort address, URI url) {
        static Server of(URI url) {
            int port = url.getPort() < 0 ? Protocol.DEFAULT_PORT : url.getPort();
            return new Server(new HostAndPort(url.getHost(), port), url);
        }

        Server peer(String hostAndPort) {
            return new Server(HostAndPort.from(hostAndPort), url);
        }

        /**
         * Parses the credentials here, because Jedis refuses a password with no colon before it.
         */
        @SuppressWarnings("deprecation") // its successor ignores the JVM's client certificate
        Jedis connect() {
            String account = Objects.requireNonNullElse(url.getRawUserInfo(), "");
            int colon = account.indexOf(':');
            String password = URLDecoder.decode(account.substring(colon + 1), UTF_8);
            String user = colon < 1 ? null : URLDecoder.decode(account.substring(0, colon), UTF_8);
            return new Jedis(
                    address,
                    DefaultJedisClientConfig.builder()
                            .ssl("rediss".equals(url.getScheme()))
                            .user(user)
                            .password(user == null && password.isEmpty() ? null : password)
                            .database(database())
                            .connectionTimeoutMillis(CONNECT_TIMEOUT_MILLIS)
                            .socketTimeoutMillis(READ_TIMEOUT_MILLIS)
                            .build());
        }

        private int database() {
            String number = Objects.requireNonNullElse(url.getPath(), "").replace("/", "");
            if (!number.matches("[0-9]{0,9}")) {
                throw new JedisException("the database in its URL must be a number");
            }
            return number.isEmpty() ? 0 : Integer.parseInt(number);
        }
    }
}
