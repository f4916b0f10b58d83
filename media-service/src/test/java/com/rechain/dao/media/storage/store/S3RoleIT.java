package com.rechain.dao.media.storage.store;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.test.fake.HttpStub;
import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A process with the variables that EKS gives to a pod stores files, with STS and S3 as a stub. */
class S3RoleIT {
    private static final String ROLE =
            """
            <AssumeRoleWithWebIdentityResponse><AssumeRoleWithWebIdentityResult><Credentials>
            <AccessKeyId>key-of-the-role</AccessKeyId><SecretAccessKey>secret</SecretAccessKey>
            <SessionToken>session</SessionToken><Expiration>2999-01-01T00:00:00Z</Expiration>
            </Credentials></AssumeRoleWithWebIdentityResult></AssumeRoleWithWebIdentityResponse>\
            """;

    private final List<Headers> uploads = new CopyOnWriteArrayList<>();

    @TempDir private Path folder;

    @Test
    void uploadsAreSignedByTheRoleAndHaveTheChecksumThatObjectLockNeeds() throws Exception {
        try (HttpStub aws = HttpStub.start(this::answer)) {
            Process pod = pod(URI.create(aws.url())).redirectErrorStream(true).start();
            String output = new String(pod.getInputStream().readAllBytes(), UTF_8);

            assertThat(pod.waitFor()).as(output).isZero();
        }
        assertThat(uploads)
                .hasSize(2)
                .allSatisfy(headers -> {
                    assertThat(headers.getFirst("Authorization"))
                            .contains("Credential=key-of-the-role/");
                    assertThat(headers.getFirst("Content-MD5"))
                            .isEqualTo("kAFQmDzST7DWlj99KOF/cg==");
                });
    }

    private ProcessBuilder pod(URI aws) throws IOException {
        ProcessBuilder pod =
                new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        // Nothing leaves the machine: no profile, no metadata, no real endpoint.
                        "-Duser.home=" + folder,
                        "-Daws.disableEc2Metadata=true",
                        "-Daws.endpointUrlSts=" + aws,
                        "-Dhttps.proxyHost=127.0.0.1",
                        "-Dhttps.proxyPort=" + aws.getPort(),
                        "-cp",
                        System.getProperty("java.class.path"),
                        Pod.class.getName(),
                        aws.toString(),
                        Files.writeString(folder.resolve("file"), "abc").toString());
        Path token = Files.writeString(folder.resolve("token"), "token-of-the-pod");
        pod.environment().clear();
        pod.environment()
                .putAll(
                        Map.of(
                                "AWS_REGION", "eu-central-1",
                                "AWS_ROLE_ARN", "arn:aws:iam::123456789012:role/media",
                                "AWS_WEB_IDENTITY_TOKEN_FILE", token.toString()));
        return pod;
    }

    private void answer(HttpExchange exchange) throws IOException {
        if (exchange.getRequestMethod().equals("PUT")) {
            uploads.add(exchange.getRequestHeaders());
            HttpStub.answer(exchange, 200, "text/xml", "");
        } else {
            HttpStub.answer(exchange, 200, "text/xml", ROLE);
        }
    }

    /** Stores a file and some bytes, without keys of its own. */
    static final class Pod {
        public static void main(String... arguments) {
            Optional<URI> endpoint = Optional.of(URI.create(arguments[0]));
            try (S3Store store =
                    new S3Store(
                            new S3Settings(
                                    "files",
                                    "",
                                    "eu-central-1",
                                    endpoint,
                                    true,
                                    Optional.empty()))) {
                store.put("file", Path.of(arguments[1]));
                store.put("bytes", "abc".getBytes(UTF_8));
            }
        }
    }
}
