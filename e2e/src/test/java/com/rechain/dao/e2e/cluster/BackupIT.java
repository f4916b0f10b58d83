package com.rechain.dao.e2e.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.rechain.dao.e2e.support.Community;
import com.rechain.dao.e2e.support.Picture;
import com.rechain.dao.e2e.support.Platform;
import com.rechain.dao.e2e.support.Waiting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** The CronJob of the chart makes a backup, and a Job like it restores it: the runbook's steps. */
@Isolated("stops the platform")
class BackupIT {
    private static final Pattern SAVED =
            Pattern.compile("Saved 5 schemas.* in (rechain-dao-.*\\.zip)");
    private static final String CLAIM =
            """
            apiVersion: v1
            kind: PersistentVolumeClaim
            metadata: {name: backups}
            spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
            """;

    private final Release release = Release.get();

    @AfterEach
    void awaitAllPods() {
        release.awaitSettled();
    }

    @Test
    void aJobRestoresWhatTheCronJobHasSaved() throws IOException {
        apply(CLAIM);
        release.deploy(
                Release.VERSION, "--set", "backup.enabled=true", "--set", "backup.claim=backups");
        Community before = Community.of(1);
        Picture picture = Picture.uploaded(before);
        byte[] image = picture.bytes();

        release.kubectl("create", "job", "backup-now", "--from=cronjob/dao-backup");
        Matcher saved = SAVED.matcher(log("backup-now"));
        assertThat(saved.find()).isTrue();
        Community later = Community.of(0);
        List<String> services = services();
        scale(services, 0);
        release.kubectl(
                "wait",
                "pod",
                "-l",
                "app.kubernetes.io/component=service",
                "--for=delete",
                "--timeout=3m");
        apply(restoreJob("/backups/" + saved.group(1)).toString());
        assertThat(log("restore")).contains("Restored");
        scale(services, 1);
        release.deploy(Release.VERSION, "--force-conflicts");
        release.awaitSettled();

        Waiting.until(
                () -> Platform.anyone().get("/api/v1/spaces/" + before.spaceId()),
                space -> space.status() == 200);
        assertThat(picture.bytes()).isEqualTo(image);
        assertThat(Platform.anyone().get("/api/v1/spaces/" + later.spaceId()).status())
                .isEqualTo(404);
    }

    private void apply(String manifest) throws IOException {
        Path file = Files.writeString(Files.createTempFile("manifest", ".yaml"), manifest);
        release.kubectl("apply", "-f", file.toString());
        Files.delete(file);
    }

    /** What a Job has printed, after it has succeeded. */
    private String log(String job) {
        release.kubectl("wait", "job/" + job, "--for=condition=complete", "--timeout=8m");
        return release.kubectl("logs", "job/" + job);
    }

    private List<String> services() {
        return release.kubectl(
                        "get",
                        "deployments",
                        "-l",
                        "app.kubernetes.io/component=service",
                        "-o",
                        "name")
                .lines()
                .toList();
    }

    private void scale(List<String> deployments, int replicas) {
        List<String> words = new ArrayList<>(List.of("scale", "--replicas=" + replicas));
        words.addAll(deployments);
        release.kubectl(words.toArray(String[]::new));
    }

    private JsonNode restoreJob(String backup) {
        JsonNode job =
                Cluster.json(
                        release.kubectl(
                                "create",
                                "job",
                                "restore",
                                "--from=cronjob/dao-backup",
                                "--dry-run=client",
                                "-o",
                                "json"));
        ((ObjectNode) job.path("spec")).put("backoffLimit", 0).remove("activeDeadlineSeconds");
        ArrayNode arguments =
                ((ObjectNode) job.at("/spec/template/spec/containers/0")).putArray("args");
        arguments.add("restore").add(backup).add("--replace");
        return job;
    }
}
