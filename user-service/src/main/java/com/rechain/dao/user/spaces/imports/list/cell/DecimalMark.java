package com.rechain.dao.user.spaces.imports.list.cell;

import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** The decimal separator of a number. */
@Schema(name = "DecimalMark")
public enum DecimalMark {
    POINT,
    COMMA
}
