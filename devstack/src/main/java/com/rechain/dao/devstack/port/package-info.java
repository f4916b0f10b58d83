/** Finds free TCP ports, holds the ports of an instance, and forwards one port to another. */
@NullMarked
package com.rechain.dao.devstack.port;

import org.jspecify.annotations.NullMarked;
