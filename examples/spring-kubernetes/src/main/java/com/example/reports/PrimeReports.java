package com.example.reports;

import io.swell.spring.SwellDeployment;
import java.math.BigInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Work that keeps a CPU busy: each page is a large prime number. */
@SwellDeployment("reports")
class PrimeReports implements Reports {
    @Override
    public String render(int pages) {
        return Stream.iterate(BigInteger.TWO.pow(1024), BigInteger::nextProbablePrime)
                .skip(1)
                .limit(pages)
                .map(prime -> prime + "\n")
                .collect(Collectors.joining());
    }
}
