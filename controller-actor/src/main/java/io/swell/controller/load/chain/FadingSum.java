package io.swell.controller.load.chain;

/** A sum that falls to 1/e with each unit of an age. Ages never fall, and may measure time or anything else. */
final class FadingSum {

    private double sum;
    private double addedAge;

    void add(double amount, double age) {
        sum = at(age) + amount;
        addedAge = age;
    }

    double at(double age) {
        return sum == 0 ? 0 : sum * Math.exp(addedAge - age);
    }
}
