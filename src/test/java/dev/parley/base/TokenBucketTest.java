package dev.parley.base;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class TokenBucketTest {

  private final TokenBucket bucket = new TokenBucket(20, 100, 0);

  @Test
  void the_bucket_refills_up_to_its_burst_size() {
    for (int i = 0; i < 100; i++) {
      assertThat(bucket.tryTake(500)).isTrue();
    }

    assertThat(bucket.tryTake(500)).isFalse();
    assertThat(bucket.tryTake(550)).isTrue();
    assertThat(bucket.tryTake(551)).isFalse();
    for (int i = 0; i < 100; i++) {
      assertThat(bucket.tryTake(Long.MAX_VALUE)).isTrue();
    }
    assertThat(bucket.tryTake(Long.MAX_VALUE)).isFalse();
  }

  @Test
  void a_full_bucket_allows_an_oversized_request_and_recovers_from_the_debt() {
    assertThat(bucket.tryTake(140, 0)).isTrue();
    assertThat(bucket.tryTake(2_000)).isFalse();
    assertThat(bucket.tryTake(2_050)).isTrue();
    assertThat(bucket.tryTake(140, 3_000)).isFalse();
  }

  @Test
  void taking_in_advance_returns_the_time_until_the_debt_is_paid() {
    assertThat(bucket.takeInAdvance(100, 0)).isZero();
    assertThat(bucket.takeInAdvance(10, 0)).isEqualTo(500);
    assertThat(bucket.takeInAdvance(1, 400)).isEqualTo(150);
    assertThat(bucket.isFull(5_549)).isFalse();
    assertThat(bucket.isFull(5_550)).isTrue();
  }

  @Test
  void a_clock_that_goes_back_does_not_change_the_tokens() {
    assertThat(bucket.tryTake(100, 1_000)).isTrue();
    assertThat(bucket.tryTake(0)).isFalse();
    assertThat(bucket.tryTake(50)).isTrue();
  }

  @Test
  void one_key_of_many_does_not_use_up_the_tokens_of_another() {
    TokenBuckets<String> buckets = new TokenBuckets<>(1, 1, 2);
    assertThat(buckets.tryTake("a", 0)).isTrue();
    assertThat(buckets.tryTake("a", 0)).isFalse();
    assertThat(buckets.tryTake("b", 0)).isTrue();
    assertThat(buckets.tryTake("c", 0)).isTrue();
    assertThat(buckets.tryTake("a", 0)).as("forgotten, since only two keys are kept").isTrue();
    assertThat(buckets.tryTake("c", 0)).isFalse();
  }
}
