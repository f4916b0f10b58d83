package com.rechain.dao.user.spaces.imports.list.cell;

import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** The sign before the decimals of a number. */
@Schema(name = "DecimalMark")
public enum DecimalMark {
    POINT,
    COMMA
}
