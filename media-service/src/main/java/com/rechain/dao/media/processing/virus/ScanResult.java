package com.rechain.dao.media.processing.virus;

/** The result of a virus scan. */
public sealed interface ScanResult {
    /** Nothing was found, or no scanner is configured. */
    record Clean() implements ScanResult {}

    /** A virus with this name. */
    record Infected(String name) implements ScanResult {}

    /** The scanner gave no clear answer. The file must be refused. */
    record Unknown(String cause) implements ScanResult {}
}
