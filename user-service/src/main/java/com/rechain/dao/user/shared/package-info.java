/**
 * Code shared by identity, spaces and operators: text validation, HTTP helpers, picture keys, and
 * the audit and security logs. It depends on none of these features.
 */
@NullMarked
package com.rechain.dao.user.shared;

import org.jspecify.annotations.NullMarked;
