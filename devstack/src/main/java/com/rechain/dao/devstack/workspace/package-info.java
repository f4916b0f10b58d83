/**
 * The folder {@code .dao} with a local platform's state, the choice between embedded servers and
 * containers, and terminal output.
 */
@NullMarked
package com.rechain.dao.devstack.workspace;

import org.jspecify.annotations.NullMarked;
