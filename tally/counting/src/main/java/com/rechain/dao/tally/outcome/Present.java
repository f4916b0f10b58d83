package com.rechain.dao.tally.outcome;

import java.math.BigInteger;

/** The voters who attend a meeting in person or by proxy, and their weight. */
public record Present(long voters, BigInteger weight) {}
