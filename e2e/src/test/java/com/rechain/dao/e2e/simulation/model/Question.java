package com.rechain.dao.e2e.simulation.model;

/** A text with the rules under which it is decided. */
public record Question(Text text, Terms terms) {}
