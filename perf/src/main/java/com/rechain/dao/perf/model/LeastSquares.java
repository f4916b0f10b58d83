package com.rechain.dao.perf.model;

import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/** Linear least squares with non-negative coefficients, for models with few columns. */
final class LeastSquares {
    private LeastSquares() {}

    /**
     * The best non-negative coefficients. With so few columns, all sets of positive columns are
     * tried (Lawson and Hanson, Solving Least Squares Problems, 1974, ch. 23, states the conditions
     * for the solution).
     */
    static double[] nonNegative(double[][] rows, double[] values) {
        int columns = rows[0].length;
        double[] best = new double[columns];
        double bestError = error(rows, values, best);
        for (int set = 1; set < 1 << columns; set++) {
            double[] candidate = solve(rows, values, columnsOf(set, columns));
            double error = error(rows, values, candidate);
            if (allNonNegative(candidate) && error < bestError) {
                best = candidate;
                bestError = error;
            }
        }
        return best;
    }

    private static List<Integer> columnsOf(int set, int columns) {
        return IntStream.range(0, columns).filter(i -> (set >> i & 1) == 1).boxed().toList();
    }

    /** Solves the normal equations of the chosen columns; the other coefficients are zero. */
    private static double[] solve(double[][] rows, double[] values, List<Integer> chosen) {
        int n = chosen.size();
        double[][] system = new double[n][n + 1];
        for (int r = 0; r < rows.length; r++) {
            for (int i = 0; i < n; i++) {
                double left = rows[r][chosen.get(i)];
                system[i][n] += left * values[r];
                for (int j = 0; j < n; j++) {
                    system[i][j] += left * rows[r][chosen.get(j)];
                }
            }
        }
        double[] solved = eliminate(system);
        double[] all = new double[rows[0].length];
        for (int i = 0; i < n; i++) {
            all[chosen.get(i)] = solved[i];
        }
        return all;
    }

    private static double[] eliminate(double[][] system) {
        int n = system.length;
        for (int pivot = 0; pivot < n; pivot++) {
            moveLargestUp(system, pivot);
            for (int row = 0; row < n; row++) {
                double factor = row == pivot ? 0 : system[row][pivot] / system[pivot][pivot];
                for (int column = pivot; factor != 0 && column <= n; column++) {
                    system[row][column] -= factor * system[pivot][column];
                }
            }
        }
        double[] solved = new double[n];
        for (int i = 0; i < n; i++) {
            solved[i] = system[i][n] / system[i][i];
        }
        return solved;
    }

    private static void moveLargestUp(double[][] system, int pivot) {
        int largest = pivot;
        for (int row = pivot + 1; row < system.length; row++) {
            if (Math.abs(system[row][pivot]) > Math.abs(system[largest][pivot])) {
                largest = row;
            }
        }
        double[] swapped = system[pivot];
        system[pivot] = system[largest];
        system[largest] = swapped;
    }

    /** False for NaN too, which linearly dependent columns give. */
    private static boolean allNonNegative(double[] coefficients) {
        return Arrays.stream(coefficients).allMatch(coefficient -> coefficient >= 0);
    }

    private static double error(double[][] rows, double[] values, double[] coefficients) {
        double sum = 0;
        for (int r = 0; r < rows.length; r++) {
            double residual = values[r];
            for (int c = 0; c < coefficients.length; c++) {
                residual -= rows[r][c] * coefficients[c];
            }
            sum += residual * residual;
        }
        return sum;
    }
}
