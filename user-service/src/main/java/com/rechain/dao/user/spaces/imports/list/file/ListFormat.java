package com.rechain.dao.user.spaces.imports.list.file;

import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** The kinds of files that can hold a list. */
@Schema(name = "ListFormat")
public enum ListFormat {
    CSV("line"),
    /** Email addresses as mail programs write them, several in a line. */
    ADDRESSES("line"),
    XLSX("row"),
    ODS("row"),
    VCARD("contact");

    private final String unit;

    ListFormat(String unit) {
        this.unit = unit;
    }

    /** Where a row is, such as {@code line 17}. */
    public String place(int number) {
        return unit + " " + number;
    }
}
