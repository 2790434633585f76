package io.swell.simulator;

import java.util.Arrays;

/** A growing column of numbers, in blocks, so that it is never copied. */
public final class NumberColumn {

    private static final int BITS = 12;
    private static final int BLOCK = 1 << BITS;

    private double[][] blocks = new double[16][];
    private int size;

    public int size() {
        return size;
    }

    public double get(int row) {
        return blocks[row >>> BITS][row & (BLOCK - 1)];
    }

    /** Replaces a number. */
    public void set(int row, double value) {
        blocks[row >>> BITS][row & (BLOCK - 1)] = value;
    }

    public void add(double value) {
        int block = size >>> BITS;
        if ((size & (BLOCK - 1)) == 0) {
            if (block == blocks.length) {
                blocks = Arrays.copyOf(blocks, 2 * block);
            }
            blocks[block] = new double[BLOCK];
        }
        blocks[block][size++ & (BLOCK - 1)] = value;
    }
}
