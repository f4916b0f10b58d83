package com.rechain.dao.perf.diagnose.figure;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.rechain.dao.perf.cli.JsonFile;
import com.rechain.dao.perf.cli.UsageException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** The figures of a run by name, such as {@code voting-service.cpu_us}. */
public final class Figures {
    /** Empty figures, used when there is no healthy run to compare with. */
    public static final Figures NONE = new Figures(Map.of());

    private final SortedMap<String, Double> values;

    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    public Figures(Map<String, Double> values) {
        this.values = new TreeMap<>(values);
    }

    /**
     * Reads figures that {@link #write} has written.
     *
     * @throws UsageException when the file is missing or damaged
     */
    public static Figures read(Path file) {
        return JsonFile.read(file, Figures.class, "does not contain the figures of a healthy run");
    }

    public void write(Path file) throws IOException {
        JsonFile.write(file, values);
    }

    /** A figure; 0 if it was not observed. */
    public double get(String name) {
        return values.getOrDefault(name, 0.0);
    }

    public boolean has(String name) {
        return values.containsKey(name);
    }

    /**
     * The middle parts of all names with this prefix and suffix: the services for {@code ("",
     * ".cpu_us")}, the tables for {@code ("replica.scan.", "")}.
     */
    public List<String> namesBetween(String prefix, String suffix) {
        return values.keySet().stream()
                .filter(name -> name.length() > prefix.length() + suffix.length())
                .filter(name -> name.startsWith(prefix) && name.endsWith(suffix))
                .map(name -> name.substring(prefix.length(), name.length() - suffix.length()))
                .toList();
    }

    public Map<String, Double> all() {
        return values;
    }
}
