/**
 * Imports the weights of many members from a list or JSON. If one line is not valid, nothing is
 * imported.
 */
@NullMarked
package com.rechain.dao.user.spaces.imports.weightimport;

import org.jspecify.annotations.NullMarked;
