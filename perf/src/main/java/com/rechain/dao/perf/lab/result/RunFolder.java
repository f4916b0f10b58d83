package com.rechain.dao.perf.lab.result;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.rechain.dao.perf.check.reconcile.Reconciliation;
import com.rechain.dao.perf.cli.JsonFile;
import com.rechain.dao.perf.cli.UsageException;
import com.rechain.dao.perf.observe.Timeline;
import com.rechain.dao.perf.request.RecordedRequests;
import com.rechain.dao.perf.request.RecordedRequests.Slot;
import com.rechain.dao.perf.request.RequestLine;
import java.io.IOException;
import java.io.Writer;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Base64;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.DataFormatException;
import org.HdrHistogram.Histogram;

/**
 * Reads and writes the result files of a load test. Each run has its own folder, whose format
 * docs/formats/perf-run.md describes.
 */
public record RunFolder(Path path) {

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String BROKEN =
            "is missing or incomplete: the run was interrupted or written by another version";

    public Path timeline() {
        return path.resolve(Timeline.FILE);
    }

    public Path toolOutput() {
        return path.resolve("tool.log");
    }

    public Path report() {
        return path.resolve("report.html");
    }

    /** Writes the acknowledged writes, the other writes, and the request counts. */
    public void write(RecordedRequests requests) throws IOException {
        writeLines("acks.jsonl", requests.writes().stream().filter(RequestLine::acknowledged));
        writeLines(
                "unacknowledged.jsonl",
                requests.writes().stream().filter(write -> !write.acknowledged()));
        writeLines(
                "requests.jsonl",
                requests.slots().entrySet().stream()
                        .map(slot -> line(slot.getKey(), slot.getValue())));
    }

    public void write(Reconciliation reconciliation) throws IOException {
        JsonFile.write(path.resolve("reconciliation.json"), reconciliation);
    }

    /** Writes the summary. Call it last, because it marks the run as finished. */
    public void write(RunSummary summary) throws IOException {
        JsonFile.write(path.resolve("run.json"), summary);
    }

    /**
     * @throws UsageException when the run is not finished
     */
    public RunSummary summary() {
        Path file = path.resolve("run.json");
        if (!Files.isRegularFile(file)) {
            throw new UsageException(
                    "%s contains no finished run: run.json is missing.".formatted(path));
        }
        return JsonFile.read(file, RunSummary.class, BROKEN);
    }

    /**
     * Reads the request counts.
     *
     * @throws UsageException when the file is missing or incomplete
     */
    public RequestCounts load(RunSummary summary) {
        Path file = path.resolve("requests.jsonl");
        SortedMap<Slot, Histogram> slots = new TreeMap<>();
        try {
            for (String line : Files.readAllLines(file)) {
                JsonNode slot = JSON.readTree(line);
                slots.put(
                        new Slot(
                                slot.required("second").asInt(),
                                slot.required("step").asText(),
                                slot.required("status").asInt()),
                        histogram(slot.required("hdr").asText()));
            }
        } catch (IOException | IllegalArgumentException | DataFormatException _) {
            throw broken(file);
        }
        long requests = slots.values().stream().mapToLong(Histogram::getTotalCount).sum();
        if (requests != summary.answers().requests()) {
            throw broken(file);
        }
        return new RequestCounts(summary.cell().scenario(), slots);
    }

    /**
     * Reads the recorded metrics.
     *
     * @throws UsageException when the file is missing or incomplete
     */
    public ObservedSeries observations(RunSummary summary) {
        try {
            return ObservedSeries.read(path, summary.begin());
        } catch (IOException _) {
            throw broken(timeline());
        }
    }

    private void writeLines(String name, Stream<?> lines) throws IOException {
        try (Writer out = Files.newBufferedWriter(path.resolve(name))) {
            for (Object line : lines.toList()) {
                out.write(JSON.writeValueAsString(line) + "\n");
            }
        }
    }

    private static Map<String, Object> line(Slot slot, Histogram latency) {
        Map<String, Object> line = new TreeMap<>();
        line.put("second", slot.second());
        line.put("step", slot.step());
        line.put("status", slot.status());
        line.put("count", latency.getTotalCount());
        line.put("p50Micros", latency.getValueAtPercentile(50));
        line.put("p99Micros", latency.getValueAtPercentile(99));
        line.put("maxMicros", latency.getMaxValue());
        ByteBuffer bytes = ByteBuffer.allocate(latency.getNeededByteBufferCapacity());
        int length = latency.encodeIntoCompressedByteBuffer(bytes);
        line.put("hdr", Base64.getEncoder().encodeToString(Arrays.copyOf(bytes.array(), length)));
        return line;
    }

    private static Histogram histogram(String hdr) throws DataFormatException {
        return Histogram.decodeFromCompressedByteBuffer(
                ByteBuffer.wrap(Base64.getDecoder().decode(hdr)), 0);
    }

    private static UsageException broken(Path file) {
        return new UsageException(file + " " + BROKEN + ".");
    }
}
