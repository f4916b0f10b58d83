package com.rechain.dao.user.spaces.imports.weightimport;

import com.rechain.dao.user.spaces.core.weight.Weight;
import com.rechain.dao.user.spaces.imports.list.cell.PersonReference;

/**
 * A line of an import: a member, and the weight to set.
 *
 * @param place where it was read, such as {@code line 17}
 */
record WeightLine(String place, PersonReference member, Weight weight) {}
