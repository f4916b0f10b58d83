package com.rechain.dao.user.spaces.imports.list.file.workbook;

import com.rechain.dao.user.spaces.imports.list.file.Row;
import java.util.BitSet;
import java.util.List;

/** A sheet of a workbook, with as many of its rows as were asked for. */
record Sheet(String name, boolean hidden, List<Row> rows, BitSet hiddenColumns) {}
