/**
 * The list of services that the tools share. It is a module of its own because the backup program's
 * image does not contain the devstack module.
 */
@NullMarked
package com.rechain.dao.services;

import org.jspecify.annotations.NullMarked;
