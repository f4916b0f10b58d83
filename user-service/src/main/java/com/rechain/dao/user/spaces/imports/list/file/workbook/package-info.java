/** Reads XLSX and ODS as streams, with what is hidden, struck out, coloured or merged. */
@NullMarked
package com.rechain.dao.user.spaces.imports.list.file.workbook;

import org.jspecify.annotations.NullMarked;
